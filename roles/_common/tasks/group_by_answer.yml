---
# What is not known must not be taken for down: a server too busy to answer in time may well serve.
- name: "Group the machines by the state of {{ _common_about.title }}"
  ansible.builtin.group_by:
    key: "{{ _common_about.component }}_seen_{{ __class }}"
  changed_when: false
  vars:
    __class: "{{ ansible_facts[_common_fact] | aurora.cluster._member_class(_common_about.component) }}"

- name: Report the new name of the entry point
  ansible.builtin.debug:
    msg: Use the entry point {{ 'probe' | aurora.cluster._renamed('entry point') }} instead.
  run_once: true
