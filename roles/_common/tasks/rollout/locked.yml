---
# After standalone.yml: what site.yml does around the rollout. role_path is the component's role.
- name: Change the members under the cluster lock
  vars:
    _common_members: "{{ _common_plan.members }}"
  block:
    - name: Acquire the cluster lock
      aurora.cluster.cluster_lock:
        state: held
        take_over: "{{ 'aurora_cluster_take_over' | aurora.cluster._read }}"
        instead_of: "{{ 'aurora_cluster_take_over_from' | aurora.cluster._read }}"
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

    - name: Install the component, or download it for a later upgrade
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
      vars:
        _common_fetch_only: "{{ inventory_hostname not in _common_plan.installed }}"
      when: inventory_hostname in _common_plan.lacking

    - name: Change the members
      ansible.builtin.import_tasks: "{{ role_path }}/../_common/tasks/rollout/main.yml"

    # In place of verify.yml. The plan sees neither health nor ACLs.
    - name: Check the other members
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/{{ _common_without_work | default('_deploy.yml') }}"
      when: inventory_hostname in _common_plan.unchecked

    - name: Fail if a member stays stopped
      ansible.builtin.fail:
        msg: "{{ _common_plan.unfinished | join(' ') }}"
      when: _common_plan.unfinished | length > 0 and not ansible_check_mode
      run_once: "{{ _common_checked.in_step }}"
  always:
    # A lock that the user's playbook has taken stays. One host releases all locks, because after a failure some hosts skip this task.
    - name: Release the cluster lock
      aurora.cluster.cluster_lock:
        state: released
      delegate_to: "{{ __locked }}"
      loop: "{{ _common_locks.results | default([]) | selectattr('acquired', 'defined') | selectattr('acquired') | map(attribute='__locked') }}"
      loop_control: {loop_var: __locked}
      run_once: "{{ _common_checked.in_step }}"
