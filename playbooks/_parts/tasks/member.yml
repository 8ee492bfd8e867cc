---
# One member's turn. An ensemble's member follows the order in its row; others run the entry point `_run_step`, or _turn.
# After a failure, no other member has a turn. `_run_order` overrides parts of the order.
- name: Update the member and report any failure
  block:
    - name: Update the member
      ansible.builtin.include_role:
        name: aurora.cluster.{{ _run_component }}
        tasks_from: "{{ __entry_point }}"
        rolespec_validate: false # preflight has
      # Without a loop, Ansible would give all machines the entry point of the first.
      loop: ["{{ '_ordered.yml' if _run_component in 'ensembles' | aurora.cluster._components else __member_step }}"]
      loop_control: {loop_var: __entry_point}
      vars:
        __member_step: "{{ '_turn' if _run_step | default('main') == 'main' else _run_step }}"
        _common_order: "{{ __aurora_cluster_plan | aurora.cluster._order(_run_component, inventory_hostname, _run_order | default({})) }}"
  rescue:
    - name: Try the connections to the ensembles
      aurora.cluster.outage_info:
        members: "{{ hostvars | aurora.cluster._members_to_reach(groups, inventory_hostname) }}"
      register: __aurora_cluster_outage
      failed_when: false # the next task fails
      ignore_unreachable: true
      ignore_errors: true # or any_errors_fatal would end the run at an unreachable machine, before the report

    - name: Report the failure and how to roll back
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: failed to update {{ _run_component }}; see the error above. The remaining members were not changed.
          {%- if __row.state == 'install' %} Attempted change: {{ __row.reason }}. To roll back, revert to the old versions and run the same command.{% endif %}
          {{ hostvars | aurora.cluster._describe_obstacles(groups, inventory_hostname) }}
      vars:
        __row: "{{ __aurora_cluster_plan.rows | selectattr('component', 'equalto', _run_component)
          | selectattr('host', 'equalto', inventory_hostname) | first }}"
