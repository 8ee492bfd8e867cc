---
# Drains the agents of __leaving as one batch, so that no task moves to an agent that is drained next.
- name: Find the services that the drain will move
  aurora.cluster.agent_maintenance:
    state: checked
    agents: "{{ __leaving | aurora.cluster.agent_names(hostvars) }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    overload: true # the drain checks the resources
  register: __aurora_cluster_moving
  run_once: true

# Before the drain, so that a second run does not take the failure of a moved service for an older one.
- name: Record that this playbook drains the agent
  aurora.cluster.machine_updates:
    state: draining
    waiting: "{{ __ignored }}"
    moved: "{{ __aurora_cluster_moving.services }}"
  when: inventory_hostname in __leaving

- name: Drain the agents
  ansible.builtin.include_role:
    name: aurora.cluster.mesos_slave
    tasks_from: drain
  vars:
    __mesos_slave_planned: true
    __mesos_slave_rolling: true
    mesos_slave_drain_agents: "{{ __leaving | aurora.cluster.agent_names(hostvars) }}"
    mesos_slave_drain_overload: "{{ __leaving | map('extract', __rows, 'overload') is all }}"
