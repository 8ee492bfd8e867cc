---
# Imported before the first look at a machine, so that an operation keeps the security of a running cluster as it is.
# With `_run_deploys`, an open cluster is not taken as it is, and preflight refuses it. `_run_brings` are the components that get new protections.
- name: Find how the running cluster is secured
  hosts: "{{ query('aurora.cluster.plan', 'to_hold_back', _run_deploys | default(false), _run_brings | default([])) | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always, preflight_machines]
  tasks:
    - name: Inspect the security
      block:
        - name: Find how the running cluster is secured
          ansible.builtin.include_tasks: tasks/hold_back.yml # an old ansible-core could not read it
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true
