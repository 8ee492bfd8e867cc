---
# Before the entry points service and restart of an ensemble, where no plan has chosen the member's steps.
- name: Check the controller's secrets
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_secrets
  when: _common_witnesses is undefined

- name: Inspect the member's data
  aurora.cluster.component_facts:
    role: "{{ _common_role }}"
  check_mode: false

- name: Refuse a start or a stop that would lose data
  ansible.builtin.fail:
    msg: "{{ __danger }}"
  vars:
    __danger: "{{ hostvars | aurora.cluster._service_danger(groups, _common_role, inventory_hostname, _common_restart | default(false)) }}"
  when: __danger | length > 0

- name: Compare the history with the servers outside this batch
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/compare_histories.yml"
  vars:
    _common_steps: {compares_with: "{{ groups[_common_role] | difference(ansible_play_batch) }}"}
    __seen: "{{ ansible_facts['aurora_cluster_' ~ _common_role] }}"
  when: _common_role in group_names and __seen.answer is none and __seen.history.last | default([]) | length > 0
