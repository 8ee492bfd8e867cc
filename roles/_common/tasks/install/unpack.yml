---
- name: Fetch {{ _common_archive_url | basename }}
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install/fetch.yml"
  vars:
    _common_fetched: "{{ _common_archive_url }}"
    _common_checksum: "{{ _common_archive_checksum }}"

- name: "Create the directory: {{ _common_place }}"
  ansible.builtin.file:
    path: "{{ _common_place }}"
    state: directory
    mode: "0755"

- name: Unpack to {{ _common_place }}
  ansible.builtin.unarchive:
    src: "{{ _common_download_directory }}/{{ _common_archive_url | basename }}"
    dest: "{{ _common_place }}"
    remote_src: true
    owner: root
    group: root
    extra_opts: [--strip-components=1]

# tar creates directories that the archive does not list with the umask.
- name: "Open the directories to the daemon's user: {{ _common_place }}"
  ansible.builtin.shell:
    cmd: find . -type d -perm "$(printf %o $((0777 & ~$(umask))))" -not -perm 755 -print -exec chmod 755 {} +
    chdir: "{{ _common_place }}"
  register: _common_opened
  changed_when: _common_opened.stdout | length > 0

- name: "Symlink the Mesos daemons into sbin: {{ _common_place }}"
  ansible.builtin.shell:
    cmd: |
      mkdir -p -m 755 sbin
      for program in mesos-master mesos-agent; do
        [ -e "sbin/$program" ] || ln -s "../bin/$program" sbin
      done
    chdir: "{{ _common_place }}"
    removes: "{{ _common_place }}/bin/mesos-master" # where clusterd has it
  changed_when: true

- name: "Flush the unpacked files: {{ _common_place }}"
  ansible.builtin.command:
    argv: [sync, --file-system, "{{ _common_place }}"]
  changed_when: false

# Written last: a directory without it was cut off and is unpacked anew.
- name: "Record what was unpacked: {{ _common_place }}"
  ansible.builtin.copy:
    dest: "{{ _common_place }}/.aurora-cluster-archive"
    content: "{{ _common_archive_checksum }}  {{ _common_archive_url | basename }}"
    mode: "0644"
