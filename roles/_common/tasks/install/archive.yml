---
# Each archive gets a directory of its own, and a link says which is in use: what is unpacked never mixes with what was, a daemon
# runs on with the old one until its turn, and going back is one link.
- name: "Install the archive: {{ _common_archive_url | basename }}"
  environment: "{{ _common_proxy }}"
  vars:
    _common_is_unpacked: "{{ _common_unpacked.results[0].stat.size | default(0) > 0 }}" # a power cut may have emptied the marker and the files
    _common_place: "{{ _common_archive_directory }}-{{ _common_archive_checksum | split(':') | last | lower | truncate(12, true, '') }}"
  block:
    - name: Install the archive's dependencies
      aurora.cluster.deb_packages:
        packages: "{{ _common_package_dependencies }}"
      when: _common_package_dependencies | length > 0

    - name: Check which archive is in use
      ansible.builtin.stat:
        path: "{{ __item }}"
        get_checksum: false
        get_mime: false
        get_attributes: false
      loop:
        - "{{ _common_place }}/.aurora-cluster-archive"
        - "{{ _common_archive_directory }}"
        - "{{ _common_archive_directory }}/.aurora-cluster-archive"
      loop_control: {loop_var: __item}
      register: _common_unpacked
      check_mode: false

    - name: "Report the archive that would be unpacked: {{ _common_archive_url | basename }}"
      ansible.builtin.debug:
        msg: "{{ _common_component }}: would unpack {{ _common_archive_url | basename }} to {{ _common_place }}"
      changed_when: true
      when: ansible_check_mode and not _common_is_unpacked

    - name: Fail if the directory was not created by this collection
      ansible.builtin.fail:
        msg: >-
          {{ _common_archive_directory }} already exists and was not created by this collection. Move the directory aside, or set
          {{ _common_component }}_archive_directory to a different path
      when:
        - _common_unpacked.results[1].stat.exists
        - _common_unpacked.results[1].stat.lnk_target | default('') is not match(_common_archive_directory | regex_escape ~ '-[0-9a-f]{12}$')
        - not _common_unpacked.results[2].stat.exists

    - name: Unpack {{ _common_archive_url | basename }}
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/install/unpack.yml"
      when:
        - not ansible_check_mode
        - not _common_is_unpacked

    - name: "Activate the unpacked archive: {{ _common_archive_url | basename }}"
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/install/archive_link.yml"
      when:
        - not ansible_check_mode
        - not _common_fetch_only or not _common_unpacked.results[1].stat.exists

    - name: "Flush the marker and the link: {{ _common_place }}"
      ansible.builtin.command:
        argv: [sync, "{{ _common_place }}/.aurora-cluster-archive", "{{ _common_place }}", "{{ _common_place | dirname }}"]
      changed_when: false
      when:
        - not ansible_check_mode
        - not _common_is_unpacked or _common_unpacked.results[1].stat.lnk_target | default('') != _common_place
  rescue:
    - name: "Report the installation failure: {{ _common_archive_url | basename }}"
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: failed to unpack the {{ _common_component }} archive {{ _common_archive_url | aurora.cluster._show_address }}
          ({{ _common_component }}_archive_url, {{ _common_component }}_archive_checksum) to {{ _common_archive_directory }}:
          {{ [ansible_failed_result.msg | default(ansible_failed_result), ansible_failed_result.response | default('')] | select | join(': ') }}.
          Check that {{ _common_component }}_archive_url points to the archive and that the checksum matches.
