# From roles/zookeeper/README.md
---
- name: Install, configure, start and check a ZooKeeper server
  hosts: zookeeper
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.zookeeper]
