---
# Reads a list, or names with commas between them, from the variable that `_run_choice` names, into __aurora_cluster_chosen. `_run_choices` are the names that
# it takes, `_run_usual` the default names.
- name: Read {{ _run_choice }}
  ansible.builtin.set_fact:
    __aurora_cluster_chosen: "{{ _run_usual | default(_run_choices) if __given is none else __given | aurora.cluster._match_names(_run_choices) }}"
  vars:
    __given: "{{ _run_choice | aurora.cluster._read }}"
  run_once: true

- name: Validate {{ _run_choice }}
  ansible.builtin.fail:
    msg: >-
      Nothing has been changed. {{ _run_choice }} {{ 'has invalid entries (' ~ __unknown | join(', ') ~ ')' if __unknown else 'is empty' }}.
      Set it to one or more of {{ _run_choices | join(', ') }}, separated by commas.
  vars:
    __unknown: "{{ __aurora_cluster_chosen | difference(_run_choices) }}"
  when: __aurora_cluster_chosen | length == 0 or __unknown | length > 0
  run_once: true
