---
- name: Check the cluster
  ansible.builtin.import_playbook: aurora.cluster.status
