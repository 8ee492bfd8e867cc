---
- name: Install the Aurora clients
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: install/main
  vars:
    _common_component: devtools
    _common_former_archive: "{{ devtools_archive_directory }}"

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
