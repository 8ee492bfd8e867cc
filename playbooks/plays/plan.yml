---
# Imported by the playbooks that change something, with `_run_components` where it is not all of them, with `_run_operation` where it may change what
# a daemon is (`operation` of each role's identity, in its vars/main.yml), and with `_run_restart` where members are restarted as they are.
# A run that has something to do then holds the lock on the cluster until its last play gives it back (verify.yml, or tasks/release_lock.yml);
# `_run_changes` says whether it has where the plan does not, and `_run_planned: false` that nothing of the plan is carried out, so that nothing in it is
# refused. With `_run_shown: false` the plan is not shown either, because a playbook has another one.
# With `_run_configures: false` the playbook writes no settings, so it does not need the teams' passwords.
# With `_run_writes_hosts` the playbook imports hosts.yml or changes the agents' login, so the plan refuses to cut off a working agent.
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
    # Not one task for each component, because every machine would skip most of them.
    # `components` may come from a fact, which exists only now: so a machine of this play may have nothing to look at.
    - name: Gather facts about the machine's components
      ansible.builtin.include_role:
        name: aurora.cluster.{{ __component }}
        tasks_from: look
        rolespec_validate: false
      loop: "{{ ([inventory_hostname] | aurora.cluster._unseen(hostvars, groups, __components, __operation)).get(inventory_hostname, []) }}"
      loop_control: {loop_var: __component}

- name: Plan the changes
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  vars: &changes
    __components: "{{ _run_components | default('all' | aurora.cluster._components) }}"
    __refusals: "{{ __aurora_cluster_plan.refusals if _run_planned | default(true) else [] }}"
    __changes: "{{ _run_changes | default(__aurora_cluster_plan.to_do) and not ansible_check_mode }}"
    __configured: "{{ __aurora_cluster_plan.configured if _run_planned | default(true) and _run_configures | default(true) else [] }}"
    __team_writers: "{{ __configured | aurora.cluster._team_writers(ansible_run_tags, ansible_skip_tags) }}"
  tasks:
    # The strategy above lets the other machines go on when one fails.
    - name: Fail if a machine could not be inspected
      ansible.builtin.fail:
        msg: "Could not inspect {{ __unseen | join(', ') }}; see the error above. Fix the error and run the same command again."
      vars:
        __unseen: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort }}"
      when: __unseen | length > 0
      run_once: true

    # With `restart`, each component has the reason "asked for".
    - name: Plan the changes
      ansible.builtin.set_fact:
        __aurora_cluster_plan: "{{ hostvars | aurora.cluster.cluster_plan(groups, ansible_play_hosts, __components, **__request) }}"
        __aurora_cluster_planned: "{{ now().timestamp() }}"
      vars:
        __request:
          restart: "{{ dict(__components | product(['requested'])) if _run_restart | default(false) else {} }}"
          operation: "{{ _run_operation | default('') }}"
          gone: "{{ _run_operation | default('') == 'resize' and 'resize_gone' | aurora.cluster._read }}"
          recover: "{{ _run_recover | default({}) }}" # a Request of plugins/plugin_utils/_plan/recovery_terms.py
          writes_hosts: "{{ _run_writes_hosts | default(false) }}"
      run_once: true

    - name: Show the plan
      aurora.cluster.show:
        lines: "{{ __aurora_cluster_plan.table }}"
      when: __components | length > 0 and _run_shown | default(true)
      run_once: true

    - name: Determine whether this run needs the cluster lock
      ansible.builtin.set_fact:
        __aurora_cluster_locks: "{{ __changes or __refusals | length > 0 or __team_writers | length > 0 }}"
      run_once: true

# A task that every machine skips takes as long as a task that runs.
- name: Lock the cluster and refuse changes that would cause data loss
  hosts: "{{ query('aurora.cluster.plan', 'lock_holders', '__aurora_cluster_locks') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tags: [always]
  vars: *changes
  tasks:
    # Each agent and scheduler checks again before its files are written. By then, other members may have changed.
    - name: Check the teams' passwords
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: security/check_teams
      vars:
        _common_team_writers: "{{ __team_writers }}"
        _common_check_once: true
      when: __team_writers | length > 0

    - name: Lock the cluster
      ansible.builtin.include_tasks: tasks/lock.yml
      when: __changes

    - name: Refuse changes that would cause data loss
      ansible.builtin.include_tasks: tasks/refuse.yml
      vars:
        _run_refusals: "{{ __refusals }}"
      when: _run_refusals | length > 0
