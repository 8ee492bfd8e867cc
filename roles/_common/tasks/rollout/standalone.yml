---
# A component's role in a user's play: check, gather facts and plan, as site.yml does before it applies the role.
# Roles include this file by its path. Each further level of roles would hide variables of the user's outer roles.
- name: Forget what an earlier playbook of this command has held back
  ansible.builtin.set_fact:
    _common_holds: []
  when: _common_holds is defined

- name: Check the controller's secrets
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_secrets
  when: _common_witnesses is undefined or _common_holds is defined

- name: Check the teams' passwords
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_teams
  vars:
    _common_team_writers: ["{{ _common_role }}"]
  when: _common_role in ['mesos_slave', 'aurora_scheduler'] and (aurora_cluster_job_roles is defined or aurora_cluster_logins is defined)

- name: Check the group and the variables
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: check}
  register: _common_checked

- name: Ask the schedulers whether the clients can use their proxy
  aurora.cluster.machine_info:
  delegate_to: "{{ __machine }}"
  delegate_facts: true
  loop: "{{ groups['aurora_scheduler'] | default([]) if _common_role == 'devtools' and aurora_cluster_security | default('') | aurora.cluster._level == 'tls'
    else [] }}"
  loop_control: {loop_var: __machine}
  register: _common_schedulers
  become: true
  run_once: "{{ _common_checked.in_step }}"
  ignore_unreachable: true
  ignore_errors: true # the clients do not depend on one scheduler

- name: Gather facts about the machine
  aurora.cluster.machine_info:
    names: "{{ _common_checked.questions.names | default(omit) }}"
    own_names: "{{ _common_checked.questions.own_names | default(omit) }}"
    directories: "{{ _common_checked.questions.directories | default(omit) }}"
    proxies: "{{ _common_checked.questions.proxies | default(omit) }}"
    peers: "{{ _common_checked.questions.peers | default(omit) }}"
  register: _common_machine

- name: Check the machine, and gather facts about the member
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: look}
  register: _common_looked

- name: Gather facts about the other members
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: peer}
  delegate_to: "{{ __peer }}"
  loop: "{{ _common_looked.peers }}"
  loop_control: {loop_var: __peer}
  register: _common_peers
  run_once: "{{ _common_checked.in_step }}"

- name: Plan the changes
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: plan}
  register: _common_plan
  run_once: "{{ _common_checked.in_step }}"

- name: Show the plan
  aurora.cluster.show:
    lines: "{{ _common_plan.table }}"
  run_once: "{{ _common_checked.in_step }}"

# The strategy free warns of any_errors_fatal, which takes no template.
- name: Carry out the plan under the strategy free
  ansible.builtin.include_tasks: "{{ role_path }}/{{ _common_next_tasks }}"
  vars: &planned
    __aurora_cluster_plan: "{{ _common_plan }}" # hides the plan of an earlier playbook
    _common_teams_checked: true
    # Without work, the role only verifies. The plan sees neither health nor ACLs.
    _common_next_tasks: "{{ '../_common/tasks/rollout/locked.yml' if _common_plan.to_do else 'tasks/' ~ _common_without_work
      | default('_deploy.yml') }}"
  when: not _common_checked.in_step

- name: Carry out the plan
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/{{ _common_next_tasks }}"
    apply: {any_errors_fatal: true}
  vars: *planned
  when: _common_checked.in_step
