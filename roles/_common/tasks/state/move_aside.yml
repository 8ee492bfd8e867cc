---
# Inside the directory, which may be a disk of its own. Nothing is deleted; the member's number stays. What lies in
# _common_successor, a directory in it, takes the place where there is one.
- name: "Move the state aside: {{ _common_directory_with_state }}"
  ansible.builtin.shell:
    cmd: |
      set -eu
      cd "$directory"
      sync --file-system . # the successor is on the disk before the old state makes way
      aside=replaced-$(date --utc +%Y%m%dT%H%M%SZ)
      mkdir "$aside"
      find . -mindepth 1 -maxdepth 1 -not -name 'replaced-*' -not -name myid -exec mv --target-directory="$aside" {} +
      if [ -n "$successor" ]; then
        find "$successor" -mindepth 1 -maxdepth 1 -exec mv --target-directory=. {} +
        chown --reference="$successor" .
        chmod --reference="$successor" .
        rmdir "$successor"
      fi
      sync --file-system .
    removes: "{{ _common_directory_with_state }}"
  environment:
    directory: "{{ _common_directory_with_state }}" # Ansible tries `chdir` before `removes`, and fails if the directory is missing
    successor: "{{ _common_successor | default('') }}"
