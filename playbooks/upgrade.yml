---
# Brings the versions that the inventory names: fetched everywhere before the first daemon is touched, then one member after another, each
# proven before the next. The run ends with the first that does not come back. With the old versions the same command goes back.
- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_all_hosts.yml
  vars:
    _run_why: An upgrade starts with a backup taken from the leaders, and any machine may be a leader. To upgrade only some machines, without a
      backup, use aurora.cluster.site.

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml
  vars: {_run_deploys: true}

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts from all machines and plan the changes
  ansible.builtin.import_playbook: plays/plan.yml

- name: Back up the cluster if anything will be installed
  ansible.builtin.import_playbook: plays/take_backup.yml
  when: __aurora_cluster_plan.rows | selectattr('state', 'equalto', 'install') | length > 0

- name: Download the new versions to every machine
  ansible.builtin.import_playbook: plays/install.yml

- name: Upgrade the components in order
  ansible.builtin.import_playbook: plays/deploy_daemons.yml

- name: Upgrade the Aurora clients
  ansible.builtin.import_playbook: plays/deploy_clients.yml

- name: Deploy monitoring
  ansible.builtin.import_playbook: plays/deploy_monitoring.yml

- name: Check the running cluster
  ansible.builtin.import_playbook: verify.yml

- name: Report versions missing from the inventory
  hosts: aurora_cluster
  gather_facts: false
  tasks:
    - name: Report versions that the next run would revert
      ansible.builtin.debug:
        msg: >-
          Also set {{ __given | join(', ') }} in the inventory, using the {{ 'value' if __given | length == 1 else 'values' }} you passed on the command line.
          Otherwise the next aurora.cluster.site run will revert to the versions in the inventory.
      vars:
        __given: "{{ '_(package_version|archive_url|archive_checksum|release)$' | aurora.cluster._given_for_this_run }}"
      when: __given | length > 0
      run_once: true
