# From roles/cluster_balancer/README.md
---
- name: Install, configure, start and check the load balancer
  hosts: cluster_balancer
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.cluster_balancer]
