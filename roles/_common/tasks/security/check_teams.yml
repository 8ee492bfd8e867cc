---
# Runs before the files of the components in _common_team_writers are written. Only agents and schedulers have the teams' passwords.
- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/security/check_secrets.yml"
  when: _common_witnesses is undefined

- name: Check the teams' passwords
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]
  block:
    - name: Choose the machines to ask about the teams' passwords
      aurora.cluster.cluster_secrets: {step: choose_for_teams, writers: "{{ _common_team_writers }}"}
      register: _common_unasked

    - name: Ask other machines which passwords the teams have
      aurora.cluster.machine_info:
      delegate_to: "{{ __witness }}"
      delegate_facts: true
      loop: "{{ _common_unasked.machines }}"
      loop_control: {loop_var: __witness}
      register: _common_team_answers
      become: true

    - name: Refuse a controller that does not have the teams' passwords
      aurora.cluster.cluster_secrets: {step: compare_teams, writers: "{{ _common_team_writers }}"}
