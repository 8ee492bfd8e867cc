---
# The first phase of the rollout has its own play, because a new route concerns every agent.
# With `roles:`, each agent would cost the controller a third more, mostly for Ansible's validation of the role's variables.
- name: Write the agents' routes
  hosts: "{{ query('aurora.cluster.plan', 'written_agents') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Write the routes
      block:
        - name: Write the files that need no restart
          ansible.builtin.import_tasks: ../../roles/_common/tasks/rollout/write.yml
          vars:
            _common_role: mesos_slave
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0 and query('aurora.cluster.plan', 'lost') == ['all:!all']
          run_once: true
