---
- name: Build the packages
  ansible.builtin.import_playbook: aurora.cluster.packages
