# From roles/mesos_slave/README.md
---
- name: Install, configure, start and check a Mesos agent with Aurora's executor and observer
  hosts: mesos_slave
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.mesos_slave]
