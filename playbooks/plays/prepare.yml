---
# Begins the playbook of one component, which is in `_run_components`.
- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: hold_back.yml
  vars: {_run_deploys: true, _run_brings: "{{ _run_components }}"}

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: preflight.yml

- name: Gather facts and plan the changes
  ansible.builtin.import_playbook: plan.yml
  vars: {_run_writes_hosts: true}

- name: Write the hosts files
  ansible.builtin.import_playbook: ../hosts.yml
  vars: {_run_compared: true}
