---
# Brings the machines' firewall to the wanted state, as every playbook does that writes the hosts files, and takes it away where firewall_enabled is false.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Configure the firewall on every machine
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check the controller's secrets
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: security/check_secrets
      vars:
        _common_check_once: true
      tags: [always]

    - name: Configure the firewall
      ansible.builtin.include_role:
        name: aurora.cluster.firewall
        tasks_from: "{{ __entry_point }}"
      vars: {_run_knows_level: true}
      # Without a loop, Ansible would give all machines the entry point of the first.
      loop: ["{{ 'main' if 'firewall_enabled' | aurora.cluster._read else 'absent' }}"]
      loop_control: {loop_var: __entry_point}

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
