---
# Imported first by what cannot be done to a part of a cluster, with `_run_why`.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: require_hosts.yml

- name: Check that --limit is not used
  ansible.builtin.import_playbook: require_no_limit.yml
