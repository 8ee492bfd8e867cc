---
- name: Check the teams' passwords, unless the entry point main has
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_teams
  vars:
    _common_team_writers: [mesos_slave]
  when: _common_teams_checked is undefined and (aurora_cluster_job_roles is defined or aurora_cluster_logins is defined)

- name: Check which task isolation features the machine supports
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/cgroups.yml"

- name: Configure the Mesos agent
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/configure
  vars:
    _common_about: "{{ __mesos_slave_about }}"
