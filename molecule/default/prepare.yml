---
- name: The packages, which a fresh clone lacks
  ansible.builtin.import_playbook: aurora.cluster.packages
