---
# Changes nothing on the machines. Writes the settings for Aurora's clients on a computer outside the cluster; docs/teams.md.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Write the settings for a user's clients
  # In a cluster without schedulers, the first machine reports the error. Ansible would warn of a missing group.
  hosts: "{{ 'aurora_scheduler:' if 'aurora_scheduler' in groups else '' }}aurora_cluster[0]"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  vars_files: [../roles/_common/vars/main.yml]
  tasks:
    - name: Try the login and write the settings
      ansible.builtin.include_role:
        name: aurora.cluster.devtools
        tasks_from: _client_settings

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
