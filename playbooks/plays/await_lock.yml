---
# Imported before the first look at a machine by each playbook that locks. A plan from before the wait would describe a cluster that has changed since.
# The later plays release the lock if they refuse. They also report a machine that cannot be asked here.
- name: Wait for the cluster lock
  hosts: "{{ groups['aurora_cluster'] | default([]) | ternary('aurora_cluster', 'all:!all') | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    - name: Wait for the cluster lock, on request
      ansible.builtin.include_tasks: tasks/acquire_early.yml
      when: "'aurora_cluster_lock_timeout' | aurora.cluster._read > 0 and not ansible_check_mode"
      run_once: true
