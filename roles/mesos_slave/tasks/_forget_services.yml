---
- name: Remove the note of the moved services
  ansible.builtin.file:
    path: /var/lib/aurora-cluster/moved-services.json
    state: absent
