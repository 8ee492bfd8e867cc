---
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_no_limit.yml
  vars:
    _run_why: All machines in the inventory are destroyed together.

- name: Destroy the machines
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Check that a provider is set
      ansible.builtin.import_tasks: plays/tasks/provider.yml

    - name: Destroy the machines using the configured provider
      ansible.builtin.include_role:
        name: aurora.cluster.instances_{{ aurora_cluster_provider }}
        tasks_from: absent

- name: Remove the cluster's entries from the controller's hosts file
  ansible.builtin.import_playbook: hosts_controller.yml
  vars:
    hosts_state: absent
