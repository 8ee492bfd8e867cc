---
# After unpack.yml, while the member is stopped. Nothing is deleted.
- name: "Replace the current state with the saved state: {{ _common_component }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/move_aside.yml"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: _common_directory_with_state}
  vars: {_common_successor: replaced-by}
