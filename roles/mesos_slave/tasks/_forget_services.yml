---
- name: Remove the note of the moved services
  ansible.builtin.file:
    path: /etc/aurora-cluster/unfinished-drains
    state: absent
