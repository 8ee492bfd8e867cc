---
# A running daemon would crash on a full disk, so the room is checked first: for the archive, its content, and 16 MiB of the daemon's writes.
- name: "Create the staging directory: {{ _common_component }}"
  ansible.builtin.shell:
    cmd: |
      set -eu
      umask 022 # also for missing parents, which the daemon must pass
      mkdir --parents "$directory/replaced-by"
      {% if _common_checks_room | default(false) %}
      needed=$(({{ lookup('ansible.builtin.pipe', __count_bytes) | int }} / 1048576 + 17))
      free=$(($(stat --file-system --format='%a * %S' "$directory") / 1048576))
      [ "$free" -ge "$needed" ] || { echo "$directory has $free MiB free, and the saved state needs $needed MiB. Free some space there." >&2; exit 1; }
      {% endif %}
  environment:
    directory: "{{ _common_directory_with_state }}"
  vars:
    __count_bytes: gzip -dc {{ _common_saved_file | quote }} | cat {{ _common_saved_file | quote }} - | wc -c
  changed_when: true

- name: "Unpack the saved state: {{ _common_component }}"
  ansible.builtin.unarchive: # noqa: no-same-owner # the state belongs to the daemon's user
    src: "{{ _common_saved_file }}"
    dest: "{{ _common_directory_with_state }}/replaced-by"
