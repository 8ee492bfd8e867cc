---
# Begins with what playbooks/plays/take_backup.yml has saved, of this member or another. Its daemon stands still. Nothing is deleted, and what it had stays
# in its place until its replacement is on the disk: a run may be interrupted, and the disk may be full.
- name: "Clean up after any interrupted run: {{ _common_component }}"
  ansible.builtin.file:
    path: "{{ __item }}/replaced-by"
    state: absent
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: __item}

- name: "Create the staging directories: {{ _common_component }}"
  ansible.builtin.file:
    path: "{{ __item }}/replaced-by"
    state: directory
    mode: "0755"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: __item}

- name: "Unpack the saved state: {{ _common_component }}"
  ansible.builtin.unarchive: # noqa: no-same-owner # the state belongs to the daemon's user
    src: "{{ _common_saved_in }}/{{ _common_component }}-{{ __index }}.tar.gz"
    dest: "{{ __item }}/replaced-by"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: __item, index_var: __index}

- name: "Replace the current state with the saved state: {{ _common_component }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/move_aside.yml"
  loop: "{{ _common_seen.directories }}"
  loop_control: {loop_var: _common_directory_with_state}
  vars: {_common_successor: replaced-by}
