---
# Imported first by what asks the Mesos masters to drain agents.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: require_hosts.yml

- name: Check that the inventory has Mesos masters
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the inventory has Mesos masters
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. The mesos_master group has no hosts, but draining agents requires a Mesos master. Use an inventory that includes the
          masters.
      when: groups['mesos_master'] | default([]) | length == 0
      run_once: true

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: hold_back.yml
