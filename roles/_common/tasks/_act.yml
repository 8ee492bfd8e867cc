---
# After _alone.yml, in the order of playbooks/_parts/programs.yml and ensemble.yml. role_path is the component's role.
- name: Change the members under the cluster lock
  block:
    - name: Acquire the cluster lock
      aurora.cluster.cluster_lock:
        state: held
        take_over: "{{ 'aurora_cluster_take_over' | aurora.cluster._read }}"
      delegate_to: "{{ __locked }}"
      loop: "{{ _common_plan.locked if _common_plan.to_do and not ansible_check_mode else [] }}"
      loop_control: {loop_var: __locked}
      register: _common_locks
      run_once: "{{ _common_checked.in_step }}"

    - name: Fail if another run holds the lock
      ansible.builtin.fail:
        msg: "{{ __refusals | first }}"
      vars:
        __refusals: "{{ _common_locks.results | default([]) | map(attribute='refusal') | select }}"
      when: __refusals | length > 0
      run_once: "{{ _common_checked.in_step }}"

    - name: Install the component, or download it for the member's turn
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
      vars:
        _common_fetch_only: "{{ inventory_hostname not in _common_plan.installed }}"
      when: inventory_hostname in _common_plan.lacking

    - name: Stop the member, because the ensemble's certificates have expired
      ansible.builtin.systemd_service:
        name: "{{ ansible_facts['aurora_cluster_' ~ _common_role].daemons | first }}"
        state: stopped
      when: _common_turn == 'still' and ansible_facts['aurora_cluster_' ~ _common_role].answer is not none

    - name: Start the members that do not serve
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/_turn.yml"
      when: _common_turn in ['start', 'still']

    - name: Find the leader of this moment
      aurora.cluster.component_facts:
        role: "{{ _common_role }}"
      when: _common_turn == 'roll' and _common_checked.is_ensemble

    - name: Put the other members in order
      aurora.cluster.role_plan: {role: "{{ _common_role }}", step: order}
      register: _common_order
      run_once: "{{ _common_checked.in_step }}"

    - name: Update one batch after another
      ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/_batch.yml"
      loop: "{{ _common_order.batches }}"
      loop_control: {loop_var: _common_batch}

    # In place of verify.yml. The plan sees neither health nor ACLs.
    - name: Check the other members, and write files that need no restart
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/_turn.yml"
      when: _common_turn in ['', 'write']
  always:
    # A lock that the user's playbook has taken stays. One host releases all locks, because after a failure some hosts skip this task.
    - name: Release the cluster lock
      aurora.cluster.cluster_lock:
        state: released
      delegate_to: "{{ __locked }}"
      loop: "{{ _common_locks.results | default([]) | selectattr('acquired', 'defined') | selectattr('acquired') | map(attribute='__locked') }}"
      loop_control: {loop_var: __locked}
      run_once: "{{ _common_checked.in_step }}"
