# From roles/cluster_monitoring/README.md
---
- name: Install, configure, start and check Prometheus for the cluster
  hosts: cluster_monitoring
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.cluster_monitoring]
