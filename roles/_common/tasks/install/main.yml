---
- name: Refuse a removed variable
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }}: {{ __removed_name }} has been removed: rename it to _{{ __removed_name }}"
  vars:
    __removed_name: common_{{ 'download' if common_download_directory is defined else 'package' }}_directory
  when: common_download_directory is defined or common_package_directory is defined

- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/security/check_secrets.yml"
  when: _common_witnesses is undefined

# One check skips a machine that has the wanted version. With _common_fetch_only, a machine with another version only downloads the
# files: its daemons keep running, and the installation follows when they are restarted.
- name: "Install the archive, or configure the package source: {{ _common_component }}"
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/install/{{ (_common_install_method == 'archive') | ternary('archive.yml', 'package_source.yml') }}"
  when:
    - _common_install_method in ['archive', 'package']
    - _common_install_method == 'archive' or _common_package_source.url is defined or _common_package_source.deb is defined

- name: "Install the package: {{ _common_package_name }}"
  when: _common_install_method == 'package'
  block:
    - name: Install {{ _common_package_name }}
      aurora.cluster.deb_packages:
        packages: "{{ _common_packages }}"
        replaces: "{{ _common_package_name | aurora.cluster._replaced_packages }}"
        bring: "{{ _common_package_source.directory | default(omit) }}"
        path: "{{ _common_package_directory }}"
        update: "{{ _common_repository | default({}) is changed }}"
        masked: "{{ _common_maskable }}"
        fetch_only: "{{ _common_fetch_only }}"
        deployed: "{{ _common_deployed }}"
        user: "{{ _common_user | default(omit) }}"
        former_archive: "{{ _common_former_archive | default(omit) }}"
      environment: "{{ _common_proxy }}"
  rescue:
    - name: "Report the installation failure: {{ _common_package_name }}"
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/install/package_failed.yml"

- name: "Finish the installation without a package: {{ _common_component }}"
  aurora.cluster.deb_packages:
    packages: []
    user: "{{ _common_user | default(omit) }}"
    former_archive: "{{ _common_former_archive | default(omit) if _common_install_method == 'none' else omit }}"
  when: _common_install_method != 'package'
