---
# Reads a list, or names with commas between them, from the variable that `choice` names, into __aurora_cluster_chosen. `choices` are the names that
# it takes, `usual` those that are meant where it is not set.
- name: Read {{ choice }}
  ansible.builtin.set_fact:
    __aurora_cluster_chosen: "{{ __given.split(',') | map('trim') | select | unique if __given is string else [__given] | flatten | unique }}"
  vars:
    __given: "{{ lookup('ansible.builtin.vars', choice, default=usual | default(choices)) }}"
  run_once: true

- name: Validate {{ choice }}
  ansible.builtin.fail:
    msg: >-
      Nothing has been changed. {{ choice }} {{ 'has invalid entries (' ~ __unknown | join(', ') ~ ')' if __unknown else 'is empty' }}. Set it to one or more of
      {{ choices | join(', ') }}, separated by commas.
  vars:
    __unknown: "{{ __aurora_cluster_chosen | difference(choices) }}"
  when: __aurora_cluster_chosen | length == 0 or __unknown | length > 0
  run_once: true
