---
# The turn of an ensemble's member, for playbooks and for roles. role_path is the component's role.
# _common_order is the Order of the member's row (plugins/plugin_utils/_plan/orders.py). Nothing is decided here.
- name: End the run before a restart that would lose data
  ansible.builtin.fail:
    msg: "{{ _common_order.halts }}"
  when: _common_order.halts | length > 0

- name: Compare the history with the servers outside this run
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/_other_histories.yml"
  when: _common_order.compares_with | length > 0

- name: Check that the other members can maintain quorum
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: quorum
  vars:
    _common_component: "{{ _common_role }}"
    _common_gate: "{{ _common_order.gate }}"
  when: _common_order.gate is not none

- name: Stop the member, if all members renew expired certificates
  ansible.builtin.systemd_service:
    name: "{{ ansible_facts['aurora_cluster_' ~ _common_role].daemons | first }}"
    state: stopped
  when: _common_order.stops

- name: Check whether the member must give up its state
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: set_aside
  vars:
    _common_component: "{{ _common_role }}"
  when: _common_order.sets_aside

# No loop: Ansible would mix up the sequence if the members have different lists.
- name: Install a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'install' in _common_order.prepares"

- name: Configure a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/configure.yml"
  when: "'configure' in _common_order.prepares"

- name: Start a member that waits for no quorum
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/service.yml"
  when: "'service' in _common_order.prepares"

- name: Let the started members copy the data of a running member
  aurora.cluster.component_health:
    daemon: "{{ _common_role }}"
    members: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, _common_role) }}"
    timeout: 90 # a server that has waited for long asks for votes once a minute
  failed_when: false # its old settings may be the reason why it finds no quorum
  when: _common_order.awaits_leader and not ansible_check_mode

- name: Update the member, and wait until the member serves
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/{{ _common_order.entry }}.yml"
  when: _common_order.entry | length > 0
