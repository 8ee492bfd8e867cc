# From roles/aurora_scheduler/README.md
---
- name: Install, configure, start and check an Aurora scheduler
  hosts: aurora_scheduler
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.aurora_scheduler]
