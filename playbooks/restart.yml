---
# Restarts daemons as they are, one member after another as site does: all of them, or -e restart_components=mesos_master,aurora_scheduler.
# With -e restart_reinit=MACHINE only that member restarts. It moves its state aside, and copies the state of the others.
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Determine which components to restart
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the list of components
      ansible.builtin.import_tasks: plays/tasks/choose.yml
      vars:
        _run_choice: restart_components
        _run_choices: "{{ 'daemons' | aurora.cluster._components }}"

    # Otherwise it would mean a restart of all members.
    - name: Fail if restart_reinit is an empty list
      ansible.builtin.fail:
        msg: Nothing has been changed. restart_reinit is empty. Set it to the machine of the damaged member, or do not set it.
      when: "'restart_reinit' | aurora.cluster._read == []"
      run_once: true

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts and plan the changes
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_components: "{{ __aurora_cluster_chosen }}"
    _run_restart: true
    _run_recover:
      reinit: "{{ ('restart_reinit' | aurora.cluster._read or []) | aurora.cluster._match_names(groups['all']) }}"

- name: Follow changed addresses
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Give the daemons the machine's address
      ansible.builtin.import_tasks: plays/tasks/follow_address.yml

- name: Restart the components in order
  ansible.builtin.import_playbook: plays/deploy_daemons.yml

- name: Check the running cluster
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: "{{ __aurora_cluster_chosen }}"
