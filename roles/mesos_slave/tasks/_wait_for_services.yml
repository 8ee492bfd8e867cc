---
# Only after the agents' return, because an instance with `host: limit:1` may have no other place.
- name: Wait until the services run that this run has moved
  aurora.cluster.agent_maintenance:
    state: settled
    agents: "{{ __mesos_slave_former_names | default(mesos_slave_drain_agents) }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    timeout: "{{ __mesos_slave_drain.timeout }}"
    overload: "{{ __mesos_slave_drain.overload }}"
  run_once: true
