---
# Runs before the first change of a playbook or role. The registered result says that it has run.
# A role may run with the free strategy, which has no run_once. So only a linear play sets _common_check_once.
- name: Ask other machines which secrets the cluster has
  aurora.cluster.machine_info:
  delegate_to: "{{ __witness }}"
  delegate_facts: true
  loop: "{{ hostvars | aurora.cluster._secret_witnesses(groups, _common_secrets_source) }}"
  loop_control: {loop_var: __witness}
  register: _common_witnesses
  become: true
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]

- name: Refuse a controller that does not have the cluster's secrets
  ansible.builtin.fail:
    msg: Nothing has been changed. {{ __other_secrets }}
  vars:
    __only_for: "{{ '' if _common_check_once | default(false) else inventory_hostname }}"
    __other_secrets: "{{ hostvars | aurora.cluster._compare_secrets(groups, _common_secrets_source, __answers, __only_for) }}"
    __answers: "{{ _common_witnesses.results | default([]) }}"
  when: __other_secrets | length > 0
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]

- name: Record to which inventory the secrets belong
  ansible.builtin.set_fact:
    _common_owner_recorded: "{{ hostvars | aurora.cluster._record_secrets_owner(groups, _common_secrets_source) }}"
  when: _common_secured and not ansible_check_mode
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]
