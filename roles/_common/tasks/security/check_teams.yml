---
# Runs before the files of the components in _common_team_writers are written. Only agents and schedulers have the teams' passwords.
- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/security/check_secrets.yml"
  when: _common_witnesses is undefined

- name: Ask other machines which passwords the teams have
  aurora.cluster.machine_info:
  delegate_to: "{{ __witness }}"
  delegate_facts: true
  loop: "{{ hostvars | aurora.cluster._team_witnesses(groups, _common_team_writers, __only_for, __teams) }}"
  loop_control: {loop_var: __witness}
  vars: &own
    __only_for: "{{ '' if _common_check_once | default(false) else inventory_hostname }}"
    __teams:
      aurora_cluster_job_roles: "{{ aurora_cluster_job_roles | default({}) }}"
      aurora_cluster_logins: "{{ aurora_cluster_logins | default({}) }}"
      aurora_cluster_replace_passwords: "{{ 'aurora_cluster_replace_passwords' | aurora.cluster._read }}"
  register: _common_team_answers
  become: true
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]

- name: Refuse a controller that does not have the teams' passwords
  ansible.builtin.fail:
    msg: Nothing has been changed. {{ __other_passwords }}
  vars:
    <<: *own
    __other_passwords: "{{ hostvars | aurora.cluster._compare_teams(groups, _common_secrets_source, _common_team_writers, __answers, __only_for, __teams) }}"
    __answers: "{{ _common_team_answers.results | default([]) }}"
  when: __other_passwords | length > 0
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]
