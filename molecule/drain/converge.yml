---
- name: The whole cluster
  ansible.builtin.import_playbook: aurora.cluster.site
