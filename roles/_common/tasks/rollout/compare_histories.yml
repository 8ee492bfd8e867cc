---
# A step of ensemble_member.yml. A server that cannot be inspected does not prevent the start.
- name: Inspect the servers outside this run
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: peer}
  delegate_to: "{{ __peer }}"
  loop: "{{ _common_steps.compares_with }}"
  loop_control: {loop_var: __peer}
  register: _common_outsiders

- name: Refuse a start that could overwrite another history
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: compare}
