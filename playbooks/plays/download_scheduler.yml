---
# Imported before anything is changed: who names a release of Aurora's own scheduler gets its package, or one message, on this computer.
- name: Download the Aurora scheduler release
  hosts: "{{ query('aurora.cluster.plan', 'with_release') | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always, preflight, preflight_inventory]
  tasks:
    - name: Download the release
      block:
        - name: Download the Aurora scheduler release
          ansible.builtin.include_role:
            name: aurora.cluster.aurora_scheduler
            tasks_from: _release
            rolespec_validate: false
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true
