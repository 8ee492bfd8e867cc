---
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts from all machines and plan the changes
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_configures: false

- name: Install software
  ansible.builtin.import_playbook: plays/install.yml

- name: Finish the run
  ansible.builtin.import_playbook: plays/unlock.yml
