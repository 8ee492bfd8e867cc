---
# Removes what aurora.cluster.monitoring installed, except Prometheus' package and data. If the inventory has the group cluster_monitoring, empty it first:
# aurora.cluster.site would install the monitoring again.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Remove monitoring
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  tasks:
    - name: Check what can be removed
      block:
        - name: Plan the removal
          ansible.builtin.import_tasks: plays/tasks/plan_removal.yml
          vars:
            _run_removed_components: [cluster_monitoring]
            _run_removed_packages: [prometheus-node-exporter]
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: plays/tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true

    - name: Lock the cluster
      ansible.builtin.import_tasks: plays/tasks/lock.yml
      when: not ansible_check_mode

    - name: Uninstall monitoring
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: uninstall

    - name: Unlock the cluster
      ansible.builtin.import_tasks: plays/tasks/release_lock.yml

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
