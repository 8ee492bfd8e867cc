---
# A member gives up its state. At its next start, it copies the state of the others. plugins/plugin_utils/_plan/recovery.py says when.
- name: "Stop the member: {{ _common_component }}"
  ansible.builtin.systemd_service:
    name: "{{ _common_seen.daemons | first }}"
    state: stopped
  when: _common_seen.daemons | first in _common_seen.units

- name: "Move the member's state aside: {{ _common_component }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/move_aside.yml"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: _common_directory_with_state}
