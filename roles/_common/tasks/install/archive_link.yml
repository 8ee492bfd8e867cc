---
# Up to 0.1.0 archives were unpacked over one another into the directory itself. It keeps its content under a name of its own.
- name: "Move aside the directory created by release 0.1.0: {{ _common_archive_directory }}"
  ansible.builtin.command:
    argv: [mv, --no-target-directory, "{{ _common_archive_directory }}", "{{ _common_archive_directory }}-0.1.0"]
  changed_when: true
  when: _common_unpacked.results[1].stat.isdir | default(false)

- name: "Symlink the archive directory to {{ _common_place }}"
  ansible.builtin.file:
    src: "{{ _common_place }}"
    dest: "{{ _common_archive_directory }}"
    state: link
