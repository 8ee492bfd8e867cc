# From roles/mesos_master/README.md
---
- name: Install, configure, start and check a Mesos master
  hosts: mesos_master
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.mesos_master]
