---
# Unpacks what save.yml has saved, of this member or another, beside the current state. The daemon may still run.
- name: "Clean up after any interrupted run: {{ _common_component }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/state/discard.yml"

- name: "Unpack into one directory after another: {{ _common_component }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/unpack_directory.yml"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: _common_directory_with_state, index_var: _common_index}
  vars:
    _common_saved_file: "{{ _common_saved_in }}/{{ _common_component }}-{{ _common_index }}.tar.gz"
