---
# A secured scheduler does not start without the guard, so no run stops one before it knows that the guard compiles.
# With `_run_as_deployed`, all schedulers are checked as they are. Otherwise the plan says which will restart, and how.
- name: Check the guard of the upstream schedulers
  hosts: "{{ query('aurora.cluster.plan', 'guarded', _run_as_deployed | default(false)) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    - name: Check the guard
      block:
        - name: Check that the guard compiles
          ansible.builtin.include_role:
            name: aurora.cluster.aurora_scheduler
            tasks_from: _check_guard
            rolespec_validate: false
          vars:
            __aurora_scheduler_as_deployed: "{{ _run_as_deployed | default(false) or 'aurora_scheduler' in __aurora_cluster_plan.restarted }}"
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true
