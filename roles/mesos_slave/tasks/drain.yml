---
- name: Check the jobs with data on the agents, unless a plan has done so
  when: __mesos_slave_planned is not defined
  block:
    - name: Name the jobs with data on the agents
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/_drain_data.yml"
      vars:
        __mesos_slave_together: true

    - name: Refuse to move a job away from its files
      ansible.builtin.fail:
        msg: The drain has not begun. {{ __mesos_slave_job_data.refusals | join(' ') }}
      when: __mesos_slave_job_data.refusals | default([]) | length > 0
      run_once: true

- name: Wait until the moved instances of the routes answer
  aurora.cluster.route_info:
    routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    agents: "{{ mesos_slave_drain_agents }}"
    timeout: "{{ __mesos_slave_drain.timeout }}"
    overload: "{{ __mesos_slave_drain.overload }}"
  register: __mesos_slave_batch_routes
  when: hostvars | aurora.cluster._routes(groups) | length > 0
  run_once: true

# Earlier batches have moved tasks since the plan.
- name: Show why the agents are drained in turn, unless a plan has done so
  aurora.cluster.show:
    lines: "{{ __mesos_slave_batch_routes.in_turn }}"
  when: __mesos_slave_batch_routes.in_turn | default([]) is not subset(__mesos_slave_planned_routes.in_turn | default([]))
  run_once: true

- name: Drain the Mesos agents
  aurora.cluster.agent_maintenance:
    state: drained
    agents: "{{ mesos_slave_drain_agents }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    timeout: "{{ __mesos_slave_drain.timeout }}"
    wait: "{{ __mesos_slave_drain.wait }}"
    strict_sla: "{{ __mesos_slave_drain.strict_sla }}"
    overload: "{{ __mesos_slave_drain.overload }}"
    rolling: "{{ __mesos_slave_rolling is defined }}"
    in_turn: "{{ __mesos_slave_batch_routes.in_turn | default([]) | length > 0 }}"
    routes: "{{ omit if __mesos_slave_batch_routes is skipped else __mesos_slave_routes }}"
  vars:
    __mesos_slave_routes:
      routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
      members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
  register: __mesos_slave_drained
  run_once: true
