---
# Imported by the playbook of each ensemble, with `_run_component` and `_run_title`.
- name: Check the inventory and the machines
  ansible.builtin.import_playbook: ../preflight.yml

- name: Gather facts and plan the changes
  ansible.builtin.import_playbook: look.yml
  vars:
    _run_writes_hosts: true
    _run_components: &component ["{{ _run_component }}"]

- name: Write the hosts files
  ansible.builtin.import_playbook: ../hosts.yml
  vars: {_run_compared: true}

- name: Deploy the ensemble members
  ansible.builtin.import_playbook: ensemble.yml

- name: Check the ensemble members
  ansible.builtin.import_playbook: ../verify.yml
  vars:
    _run_components: *component
