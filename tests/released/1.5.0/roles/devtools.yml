# From roles/devtools/README.md
---
- name: Install, configure and check Aurora's clients
  hosts: devtools
  become: true
  roles: [aurora.cluster.hosts, aurora.cluster.devtools]
