---
# The one way in which members change, for playbooks and for a user's play. role_path is the component's role.
# A playbook sets `_run_rollout`: `in_order` follows the plan, and `together` deploys all hosts of the play in one batch.
- name: Follow the plan
  vars:
    _common_phase: "{{ 'start' if _common_together else __aurora_cluster_plan.phases[_common_role][inventory_hostname] }}"
    _common_together: "{{ _run_rollout | default('') == 'together' }}"
    _common_in_step: "{{ _run_rollout is defined or _common_checked.in_step }}"
  block:
    - name: Write the files that need no restart
      ansible.builtin.import_tasks: "{{ role_path }}/../_common/tasks/rollout/write.yml"
      vars:
        _common_first_files: "{{ __aurora_cluster_plan.steps[_common_role][inventory_hostname].writes_first | default([]) }}"
      when: _common_phase == 'write' or _common_first_files | length > 0

    - name: Start the members that do not serve
      ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/member.yml"
      when: _common_phase == 'start'

    - name: Update the other members in order
      ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/in_order.yml"
      when: _common_phase in ['join', 'roll']
  always:
    # Only after a task has failed. An unreachable machine may still run its task, and Ansible may continue with the next play.
    - name: Release the lock after a failure
      ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/release_lock.yml"
      when:
        - _run_rollout | default('') == 'in_order' and ansible_play_batch | length == 0
        - query('aurora.cluster.plan', 'lost') == ['all:!all']
      run_once: "{{ _common_in_step }}"
