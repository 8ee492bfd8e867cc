---
# Changes one member of an ensemble. role_path is the component's role.
# _common_steps are the MemberSteps of its row (plugins/plugin_utils/_plan/member_steps.py). Nothing is decided here.
- name: End the run before a restart that would lose data
  ansible.builtin.fail:
    msg: "{{ _common_steps.halts }}"
  when: _common_steps.halts | length > 0

- name: Compare the history with the servers outside this run
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/compare_histories.yml"
  when: _common_steps.compares_with | length > 0

- name: Check that the other members can maintain quorum
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: rollout/quorum
  vars:
    _common_component: "{{ _common_role }}"
    _common_quorum_check: "{{ _common_steps.quorum_check }}"
  when: _common_steps.quorum_check is not none and not _common_together # then the playbook has stopped all members

- name: Stop the member, if all members renew expired certificates
  ansible.builtin.systemd_service:
    name: "{{ ansible_facts['aurora_cluster_' ~ _common_role].daemons | first }}"
    state: stopped
  when: _common_steps.stops

- name: Check whether the member must give up its state
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: state/set_aside
  vars:
    _common_component: "{{ _common_role }}"
  when: _common_steps.sets_aside

# No loop: Ansible would mix up the sequence if the members have different lists.
- name: Install a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'install' in _common_steps.prepares"

- name: Configure a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/configure.yml"
  when: "'configure' in _common_steps.prepares"

- name: Start a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/service.yml"
  when: "'service' in _common_steps.prepares"

- name: Let the started members copy the data of a running member
  aurora.cluster.component_health:
    daemon: "{{ _common_role }}"
    members: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, _common_role) }}"
    timeout: 90 # a server that has waited for long asks for votes once a minute
  failed_when: false # its old settings may be the reason why it finds no quorum
  when: _common_steps.awaits_leader and not ansible_check_mode

- name: Update the member, and wait until the member serves
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/{{ _common_steps.entry }}.yml"
  when: _common_steps.entry | length > 0
