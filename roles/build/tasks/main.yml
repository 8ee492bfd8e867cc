---
- name: Check that the archive directory is set
  ansible.builtin.fail:
    msg: >-
      Nothing has been built. aurora_cluster_builds is not set. In the inventory group "all", set the variable to the directory on the controller where the
      archives should be stored, for example next to the inventory.
  when: aurora_cluster_builds | default('') | length == 0

- name: Check that the build command is a string
  ansible.builtin.fail:
    msg: >-
      Nothing has been built. build_command must be a string, but Ansible parsed it as a boolean ({{ build_command | string | lower }}). Quote the value, for
      example "true".
  when: build_command is boolean

- name: Show the build command
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }}: would run `{{ build_command }}` in {{ build_checkout }}"
  changed_when: true
  when: ansible_check_mode

- name: Build in {{ build_checkout }}
  when: not ansible_check_mode
  block:
    - name: Run the build command
      ansible.builtin.command:
        argv: [sh, -c, "{{ build_command }}"]
        chdir: "{{ build_checkout }}"
      register: __build_run
      changed_when: false # whether it made something new is seen when the archives are fetched
  rescue:
    - name: Fail if the build failed
      ansible.builtin.fail:
        msg: |-
          {{ inventory_hostname }}: `{{ build_command }}` (build_command) failed in {{ build_checkout }} (build_checkout). No archives were saved. Last output:
          {{ (__build_run.stdout_lines | default([]) + __build_run.stderr_lines | default([]))[-20:] | join('\n') | default(__build_run.msg, true) }}

- name: Fetch the built archives
  when: not ansible_check_mode
  block:
    - name: Find the built archives
      ansible.builtin.find:
        paths: "{{ (item.value if item.value is match('/') else build_checkout ~ '/' ~ item.value) | dirname }}"
        patterns: "{{ item.value | basename }}"
        get_checksum: true
        checksum_algorithm: sha256
      loop: "{{ build_archives | dict2items }}"
      loop_control: {label: "{{ item.value }}"}
      register: __build_found

    - name: Check that each pattern matches exactly one archive
      ansible.builtin.fail:
        msg: |-
          {{ inventory_hostname }}: no archives were saved from {{ build_checkout }}, because each pattern must match exactly one file:
          {% for found in __build_unclear %}
          {% if found.matched == 0 %}
          - build_archives.{{ found.item.key }} ({{ found.item.value }}) matches no files: check the pattern and build_command
          {% else %}
          - build_archives.{{ found.item.key }} ({{ found.item.value }}) matches {{ found.files | map(attribute='path') | map('basename') | sort
            | join(' and ') }}: remove old archives or narrow the pattern
          {% endif %}
          {% endfor %}
      when: __build_unclear | length > 0

    - name: Copy the archives to the controller
      ansible.builtin.fetch:
        src: "{{ item.files[0].path }}"
        dest: "{{ aurora_cluster_builds }}/{{ __build_kept[item.item.key].file }}"
        flat: true
      loop: "{{ __build_found.results }}"
      loop_control: {label: "{{ item.files[0].path }}"}

    - name: Verify that the archives contain the expected executables
      ansible.builtin.fail:
        msg: |-
          {{ inventory_hostname }}: these archives from {{ build_checkout }} do not have the expected layout, so the roles will keep using the
          earlier archives: {% for problem in __build_problems %}
          - {{ problem }}
          {% endfor %}
      vars:
        __build_problems: "{{ aurora_cluster_builds | aurora.cluster.build_problems(__build_kept) }}"
      when: __build_problems | length > 0

    - name: Update the archive index used by the roles
      ansible.builtin.copy:
        dest: "{{ __build_index }}"
        content: "{{ aurora_cluster_builds | aurora.cluster.builds | combine(__build_kept) | to_nice_json }}\n"
        mode: "0644"
      delegate_to: localhost
      vars: &controller
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false

    - name: Flush the archives and their index
      ansible.builtin.command:
        argv: [sync, -f, "{{ __build_index }}"] # BusyBox has no --file-system
      changed_when: false
      delegate_to: localhost
      vars: *controller
