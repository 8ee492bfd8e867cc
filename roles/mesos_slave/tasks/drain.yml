---
- name: Name the jobs with data on the agents, unless a plan has done so
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_drain_data.yml"
  vars:
    __mesos_slave_together: true
  when: __mesos_slave_policies is not defined

- name: Wait until the moved instances of the routes answer
  aurora.cluster.route_info:
    routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    agents: "{{ mesos_slave_drain_agents }}"
    timeout: "{{ __mesos_slave_drain.timeout }}"
    overload: "{{ __mesos_slave_drain.overload }}"
  when: hostvars | aurora.cluster._routes(groups) | length > 0
  run_once: true

- name: Drain the Mesos agents
  aurora.cluster.agent_maintenance:
    state: drained
    agents: "{{ mesos_slave_drain_agents }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    timeout: "{{ __mesos_slave_drain.timeout }}"
    strict_sla: "{{ __mesos_slave_drain.strict_sla }}"
    overload: "{{ __mesos_slave_drain.overload }}"
  register: __mesos_slave_drained
  run_once: true
