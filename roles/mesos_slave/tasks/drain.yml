---
- name: Drain the Mesos agents
  aurora.cluster.agent_maintenance:
    state: drained
    agents: "{{ mesos_slave_drain_agents }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    timeout: "{{ mesos_slave_drain_timeout }}"
    overload: "{{ 'mesos_slave_drain_overload' | aurora.cluster._read }}"
  run_once: true
