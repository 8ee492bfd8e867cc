---
# Its programs stay: other components may run with them (playbooks/reset.yml removes them).
- name: "Remove the configuration and systemd units for {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
    state: absent
  vars:
    _common_removing: true

- name: "Delete the state of {{ _common_about.title }}"
  aurora.cluster.data_absent:
    directories: "{{ ansible_facts[_common_fact].directories }}"
    keep: "{{ _common_about.backups | default([]) + ansible_facts[_common_fact].their_data }}"
  when: _common_with_data and ansible_facts[_common_fact].ownership.deployed

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
