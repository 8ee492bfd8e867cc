---
- name: Install the Aurora clients
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: install
  vars:
    _common_component: devtools

# Links of an archive would hide the commands of a package.
- name: Remove symlinks left by an archive installation
  ansible.builtin.command:
    argv: [find, /usr/local/bin, -maxdepth, "1", -lname, "{{ devtools_archive_directory }}/*", -print, -delete]
  register: __devtools_unlinked
  changed_when: __devtools_unlinked.stdout | length > 0
  when: devtools_install_method != 'archive'

- name: Find aurora-admin in the archive
  ansible.builtin.find:
    paths: "{{ devtools_archive_directory }}/bin"
    patterns: [kaurora_admin.pex, kaurora.admin.pex] # upstream's name, and that of our package
    file_type: any
  register: __devtools_admin
  when: devtools_install_method == 'archive' and not ansible_check_mode

- name: Symlink the archive's executables into /usr/local/bin
  ansible.builtin.file:
    src: "{{ devtools_archive_directory }}/bin/{{ __item.value }}"
    dest: /usr/local/bin/{{ __item.key }}
    state: link
  loop: "{{ {'aurora': 'kaurora.pex', 'aurora-admin': __admin | default('kaurora_admin.pex', true)} | dict2items }}"
  loop_control: {loop_var: __item}
  vars:
    __admin: "{{ __devtools_admin.files | map(attribute='path') | map('basename') | sort | last | default('') }}"
  when: devtools_install_method == 'archive' and not ansible_check_mode
