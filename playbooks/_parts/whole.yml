---
# Imported first by what cannot be done to a part of a cluster, with `_run_why`.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: inventory.yml

- name: Check that --limit is not used
  ansible.builtin.import_playbook: unlimited.yml
