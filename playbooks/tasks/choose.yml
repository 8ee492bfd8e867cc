---
# Reads a list, or names with commas between them, from the variable that `choice` names, into __aurora_cluster_chosen. `choices` are the names that
# it takes, `_run_usual` the default names.
- name: Read {{ choice }}
  ansible.builtin.set_fact:
    __aurora_cluster_chosen: "{{ _run_usual | default(choices) if __given is none else __given | aurora.cluster._match_names(choices) }}"
  vars:
    __given: "{{ choice | aurora.cluster._read }}"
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
