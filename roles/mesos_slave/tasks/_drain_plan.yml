---
# The part of a plan that names the jobs which can delay the drain of mesos_slave_drain_agents, and the routes that it would interrupt.
- name: Find the jobs with an SLA policy on the agents
  aurora.cluster.sla_policy_info:
    agents: "{{ mesos_slave_drain_agents }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
  register: __mesos_slave_policies
  run_once: true

- name: Show the jobs that can delay a drain
  aurora.cluster.show:
    lines: "{{ [__mesos_slave_heading] + __mesos_slave_policies.jobs | map('regex_replace', '^', '  ') }}"
  vars:
    __mesos_slave_heading: >-
      The SLA policies of these jobs can delay each drain by up to {{ __mesos_slave_drain.timeout }} s. After that,
      {{ 'the run stops' if __mesos_slave_drain.strict_sla else 'the drain continues with a warning' }}:
  when: __mesos_slave_policies.jobs | length > 0
  run_once: true

- name: Warn if a drain takes the last instance of a route
  aurora.cluster.route_info:
    routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    agents: "{{ mesos_slave_drain_agents }}"
    batches: "{{ __mesos_slave_drain_batches | default(mesos_slave_drain_agents | aurora.cluster._batches(__mesos_slave_size)) }}"
  vars:
    __mesos_slave_size: "{{ '100%' if __mesos_slave_together | default(false) else hostvars | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  register: __mesos_slave_planned_routes
  when: hostvars | aurora.cluster._routes(groups) | length > 0
  run_once: true

- name: Show the batches that are drained in turn
  aurora.cluster.show:
    lines: "{{ __mesos_slave_planned_routes.in_turn }}"
  when: __mesos_slave_planned_routes.in_turn | default([]) | length > 0
  run_once: true

- name: Name the jobs with data on the agents
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_drain_data.yml"
