---
# Drains the agents of __leaving as one batch, so that no task moves to an agent that is drained next.
- name: Record that this playbook drains the agent
  aurora.cluster.machine_updates:
    state: draining
    waiting: "{{ __ignored }}"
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
