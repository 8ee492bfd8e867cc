---
# Imported by the playbooks that change something. Their `_run_` variables are the options of the module cluster_plan, whose page explains them.
# A run that has something to do then holds the lock on the cluster until its last play gives it back (verify.yml, or tasks/release_lock.yml).
# With `_run_shown: false` the plan is not shown, because a playbook has another one.
- name: Detect the monitoring machine
  ansible.builtin.import_playbook: detect_monitoring.yml

- name: Gather the remaining facts
  hosts: "{{ query('aurora.cluster.plan', 'to_inspect', __components, __operation) | default('all:!all') | aurora.cluster.preloaded }}"
  gather_facts: false
  # Components differ from machine to machine: in step, the machines would look one component after another.
  strategy: ansible.builtin.free
  become: true
  tags: [always]
  vars:
    __components: "{{ _run_components | default('all' | aurora.cluster._components) }}"
    __operation: "{{ _run_operation | default('') }}"
  tasks:
    - name: Gather the facts
      block:
        # Not one task for each component, because every machine would skip most of them.
        # `components` may come from a fact, which exists only now: so a machine of this play may have nothing to look at.
        - name: Gather facts about the machine's components
          ansible.builtin.include_role:
            name: aurora.cluster.{{ __component }}
            tasks_from: look
            rolespec_validate: false
          loop: "{{ ([inventory_hostname] | aurora.cluster._unseen(hostvars, groups, __components, __operation)).get(inventory_hostname, []) }}"
          loop_control: {loop_var: __component}
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0

- name: Plan the changes
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  vars:
    __components: "{{ _run_components | default('all' | aurora.cluster._components) }}"
  tasks:
    - name: Make the plan
      block:
        # The strategy above lets the other machines go on when one fails.
        - name: Fail if a machine could not be inspected
          ansible.builtin.fail:
            msg: "Could not inspect {{ __unseen | join(', ') }}; see the error above. Fix the error and run the same command again."
          vars:
            __unseen: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
          when: __unseen | length > 0
          run_once: true

        - name: Plan the changes
          aurora.cluster.cluster_plan:
            step: make
            components: "{{ __components }}"
            operation: "{{ _run_operation | default(omit) }}"
            restart: "{{ _run_restart | default(omit) }}"
            recover: "{{ _run_recover | default(omit) }}"
            gone: "{{ _run_operation | default('') == 'resize' and 'resize_gone' | aurora.cluster._read }}"
            writes_hosts: "{{ _run_writes_hosts | default(omit) }}"
            tagged: "{{ _run_tagged | default(omit) }}"
            changes: "{{ _run_changes | default(omit) }}"
            planned: "{{ _run_planned | default(omit) }}"
            configures: "{{ _run_configures | default(omit) }}"
            file: "{{ _run_file | default(omit, true) }}"
          register: __aurora_cluster_next
          run_once: true

        - name: Show the plan
          aurora.cluster.show:
            lines: "{{ __aurora_cluster_plan.table }}"
          when: __components | length > 0 and _run_shown | default(true)
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true

- name: Check the guard of the schedulers that will restart
  ansible.builtin.import_playbook: check_guard.yml

# A task that every machine skips takes as long as a task that runs.
- name: Lock the cluster and refuse changes that would cause data loss
  hosts: "{{ query('aurora.cluster.plan', 'lock_holders', '__aurora_cluster_locks') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    - name: Check the secrets, and lock
      block:
        # Each agent and scheduler checks again before its files are written. By then, other members may have changed.
        - name: Check the teams' passwords
          ansible.builtin.include_role:
            name: aurora.cluster._common
            tasks_from: security/check_teams
          vars:
            _common_team_writers: "{{ __aurora_cluster_next.team_writers }}"
            _common_check_once: true
          when: __aurora_cluster_next.team_writers | length > 0

        - name: Lock the cluster
          ansible.builtin.include_tasks: tasks/lock.yml
          when: __aurora_cluster_next.locks
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0 and __aurora_cluster_lock is undefined # a run that has waited holds it already
          run_once: true

    - name: Refuse changes that would cause data loss
      ansible.builtin.include_tasks: tasks/refuse.yml
      vars:
        _run_refusals: "{{ __aurora_cluster_next.refusals }}"
      when: _run_refusals | length > 0
