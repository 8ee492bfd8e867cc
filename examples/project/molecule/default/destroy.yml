---
- name: Remove the container
  ansible.builtin.import_playbook: aurora.cluster.destroy
