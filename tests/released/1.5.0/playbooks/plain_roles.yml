# From docs/own-playbooks.md
---
- name: Deploy the cluster
  hosts: nodes
  become: true
  roles:
    - aurora.cluster.hosts
    - aurora.cluster.zookeeper
    - aurora.cluster.mesos_master
    - aurora.cluster.mesos_slave
    - aurora.cluster.aurora_scheduler
    - aurora.cluster.devtools
