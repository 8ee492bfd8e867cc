---
- name: Update the package lists
  ansible.builtin.apt:
    update_cache: true

- name: Rerun the checks on this computer
  ansible.builtin.include_tasks: _check.yml
