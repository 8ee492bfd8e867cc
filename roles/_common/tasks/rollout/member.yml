---
# Runs the role's _deploy.yml or restart.yml. An ensemble's member gets there through ensemble_member.yml, unless no member has another step there.
- name: Update the member and report any failure
  vars:
    _common_steps: "{{ __aurora_cluster_plan.steps[_common_role][inventory_hostname] | default({}) }}"
    _common_entry: "{{ 'restart' if _common_role in __aurora_cluster_plan.restarted else '_deploy' }}"
    _common_member_file: "{{ 'tasks/' ~ _common_steps.entry | default(_common_entry) if _common_steps.only_enters | default(true)
      else '../_common/tasks/rollout/ensemble_member' }}.yml"
    _common_is_alone: "{{ _run_rollout is defined and _common_batch | default([]) | length == 1 }}"
  block:
    - name: Update the member
      ansible.builtin.include_tasks: "{{ role_path }}/{{ _common_member_file }}"
      when: not _common_is_alone

    # If this member becomes unreachable, the waiting members must stay in the play, so that check_batches.yml can end the whole run.
    - name: Update the member while the others wait
      ansible.builtin.include_tasks:
        file: "{{ role_path }}/{{ _common_member_file }}"
        apply: {any_errors_fatal: false}
      when: _common_is_alone

    - name: Pause before the next batch
      aurora.cluster.role_plan: {role: "{{ _common_role }}", step: pause}
      run_once: "{{ _common_in_step }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and _common_phase != 'start' and not ansible_check_mode
  rescue:
    - name: Try the connections to the ensembles
      aurora.cluster.status_info:
        step: ensembles
      register: _common_outage
      failed_when: false # the next task fails
      ignore_unreachable: true
      ignore_errors: true # or any_errors_fatal would end the run at an unreachable machine, before the report

    - name: Report the failure and how to roll back
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: failed to update {{ _common_role }}; see the error above. The remaining members were not changed.
          {%- for row in __rows %} Attempted change: {{ row.reason }}. To roll back, revert to the old versions and run the same command.{% endfor %}
          {{ hostvars | aurora.cluster._describe_obstacles(groups, inventory_hostname) }} {{ __cause }}
      vars:
        __rows: "{{ __aurora_cluster_plan.rows | aurora.cluster._rows(component=_common_role, host=inventory_hostname, state='install') }}"
        # A user's own rescue sees only the last error.
        __cause: "{{ '' if _run_rollout is defined else ansible_failed_result.msg | default('') }}"
