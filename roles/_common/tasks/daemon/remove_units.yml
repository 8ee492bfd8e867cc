---
- name: "Remove the systemd units for {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
    state: absent
    paths: "{{ _common_units | map('regex_replace', '^', '/etc/systemd/system/') | list + _common_drop_ins }}"
  vars:
    _common_drop_ins: "{{ _common_about.files | default([]) | aurora.cluster._file_paths | select('match', '/etc/systemd/system/') | list }}"

# systemd keeps a failed unit even without its file, and then reports the machine as degraded.
- name: "Clear the failed state of {{ _common_about.title }}"
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'reset-failed'] + _common_units }}"
  register: _common_cleared
  changed_when: false
  failed_when: _common_cleared.rc not in [0, 1] # 1: a unit is not loaded, so it has not failed

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
