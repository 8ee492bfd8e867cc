---
# Part of a restore. The schedulers have the backup's tasks, but cannot start any, because the agents are still stopped.
- name: Hold back finished work
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __work: "{{ __aurora_cluster_restore.work }}"
    __schedulers: "{{ groups['aurora_scheduler'] | default([]) | select('in', ansible_play_hosts) }}"
  tasks:
    - name: Hold back tasks of the backup
      when: __work.watched | length > 0 and not ansible_check_mode
      block:
        - name: Ask the agents which tasks have finished during this run
          aurora.cluster.agent_tasks_info:
            directory: "{{ (ansible_facts | aurora.cluster._looks).aurora_cluster_mesos_slave.directories | first }}"
            ids: "{{ __work.watched }}"
          register: __got_late
          failed_when: false # the other agents must not stay stopped for one broken disk
          when: "'mesos_slave' in group_names"

        - name: End the tasks that must not start
          aurora.cluster.aurora_unfinished_tasks:
            schedulers: "{{ __schedulers | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
            step: hold
            finished: "{{ __work.finished_ids + __late }}"
            ids: "{{ __work.unwanted }}"
            timeout: 120
          vars:
            __late: "{{ ansible_play_hosts | map('extract', hostvars, '__got_late') | map(attribute='finished_ids', default=[]) | flatten }}"
          register: __held
          failed_when: false # the next task says what to do about it
          delegate_to: "{{ __schedulers | first | default(inventory_hostname) }}" # an agent may not have its login yet
          run_once: true

        - name: Fail if a task could not be held back
          ansible.builtin.fail:
            msg: >-
              The state was restored, but finished tasks could not be held back: {{ __held.msg }}.
              The agents are still stopped, and Mesos gives up their tasks after ten minutes. Run the command that aurora.cluster.status prints.
              To go on even if this fails again, add -e restore_start_unfinished=true to it.
          when: __held.msg is defined and __aurora_cluster_restore.must_hold
          run_once: true

        - name: Say that finished tasks may start again
          aurora.cluster.show:
            lines: ["Finished tasks may start again, because they could not be held back: {{ __held.msg }}"]
          when: __held.msg is defined
          run_once: true

- name: Start the agents that have waited
  ansible.builtin.import_playbook: deploy_agents.yml
  when: __aurora_cluster_restore.work.watched | length > 0
