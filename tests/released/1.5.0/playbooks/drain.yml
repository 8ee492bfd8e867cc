# From docs/operations/agents.md
---
- hosts: rack_a
  become: true
  serial: 2
  tasks:
    - ansible.builtin.include_role: {name: aurora.cluster.mesos_slave, tasks_from: drain}
    - ansible.builtin.reboot:
    - ansible.builtin.include_role: {name: aurora.cluster.mesos_slave, tasks_from: undrain}
