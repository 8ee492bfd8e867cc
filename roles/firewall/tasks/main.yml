---
- name: Determine the controller's IP address
  ansible.builtin.command:
    argv: [printenv, SSH_CONNECTION]
  become: false # root's environment does not have it
  vars:
    ansible_become: false # an inventory's value would overrule the keyword
  register: __firewall_connection
  changed_when: false
  failed_when: __firewall_connection.rc not in [0, 1] # 1: it does not come by ssh
  check_mode: false

- name: Refuse rules that would lock the controller out
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }}: the firewall was not changed because the new rules would lock out the controller. The controller connects from
      {{ __controller }}, which is neither a cluster machine nor in firewall_admin_cidrs ({{ __firewall_admins | join(', ') or 'empty' }}). Add the address to
      firewall_admin_cidrs.
  vars:
    __controller: "{{ __firewall_connection.stdout.split() | first | default('') }}"
  when: __controller | length > 0 and not __firewall_allowed | aurora.cluster.allows(__controller)

# The rules of tls would show an open cluster's observers to the teams. Only the rules of schedulers and agents depend on the level.
- name: Ask this machine, or else the first deployed one, whether the cluster runs without passwords
  aurora.cluster.machine_info:
  delegate_to: "{{ __machine }}"
  delegate_facts: true
  loop: "{{ ([inventory_hostname] + __others.aurora_scheduler + __others.mesos_slave) | unique if __asks else [] }}"
  loop_control: {loop_var: __machine, break_when: "__firewall_asked.lacking | default(none) is not none"}
  vars:
    __asks: "{{ _run_knows_level is undefined and aurora_cluster_security is undefined and __depends }}"
    __depends: "{{ 'aurora_scheduler' in group_names or 'mesos_slave' in group_names }}"
    __others: "{{ groups | aurora.cluster._security_candidates('', [], true) }}"
  register: __firewall_asked
  ignore_unreachable: true
  ignore_errors: true # the rules do not depend on one other machine

# The inventory may name tls before aurora.cluster.secure has run.
- name: Find out whether the deployed observer lacks a login or TLS
  ansible.builtin.command:
    argv: [grep, --files-without-match, --no-messages, "^# Security: tls", /etc/default/thermos-cluster]
  register: __firewall_observer
  changed_when: false
  failed_when: __firewall_observer.rc not in [0, 1, 2] # 2: no observer is deployed
  check_mode: false
  when: "'mesos_slave' in group_names and __firewall_teams | length > 0"

- name: Read the loaded rules
  ansible.builtin.command:
    argv: [nft, list, table, inet, aurora_cluster]
  environment: {PATH: "{{ __firewall_path }}"}
  register: __firewall_table
  changed_when: false
  failed_when: false # nftables may not be there yet
  check_mode: false

- name: Check whether the rules need updating
  ansible.builtin.copy:
    content: "{{ __wanted }}"
    dest: "{{ __firewall_rules }}"
    owner: root
    group: root
    mode: "0600"
  check_mode: true
  vars:
    __wanted: "{{ lookup('ansible.builtin.template', 'firewall.nft.j2') }}"
    # Not a fact, because a later playbook of this command may secure the cluster.
    __firewall_runs_open: &open "{{ 'security' in __firewall_asked.results | default([]) | aurora.cluster._held_back(hostvars, [], true) }}"
    __firewall_observer_is_open: &observer "{{ __firewall_observer.stdout | default('') | length > 0 }}"
  register: __firewall_compared
  changed_when: __firewall_compared.changed or __firewall_table.rc != 0 or not __firewall_table.stdout | aurora.cluster._match_rules(__wanted)

- name: Update the rules
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_change.yml"
  vars:
    __firewall_runs_open: *open
    __firewall_observer_is_open: *observer
  when: __firewall_compared is changed and not ansible_check_mode

- name: Write the units that load the rules at boot and after nftables.service
  aurora.cluster.component_files:
    directories: "{{ {__firewall_drop_in | dirname: {'owner': 'root', 'group': 'root', 'mode': '0755'}} }}"
    files: "{{ __firewall_units | aurora.cluster._files | aurora.cluster.packed }}"

- name: Enable the firewall unit
  ansible.builtin.systemd_service:
    name: "{{ __firewall_unit }}.service"
    enabled: true
    state: started
    daemon_reload: true
  register: __firewall_started
  # In check mode a unit that would have been written is not there to be started.
  failed_when: __firewall_started.failed | default(false) and not ansible_check_mode

- name: Flush the link that starts the firewall at boot
  ansible.builtin.shell:
    cmd: sync /etc/systemd/system /etc/systemd/system/*.wants
  changed_when: false
  when: __firewall_started is changed and not ansible_check_mode
