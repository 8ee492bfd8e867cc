---
# Builds the embedded packages for a controller that cannot. The controller brings all downloads, so the machine needs only its apt sources.
- name: Gather facts about the build machine
  aurora.cluster.machine_info:
  register: _common_machine

- name: Check the build machine
  aurora.cluster.preflight: {step: builder}

- name: Report that the packages would be built
  ansible.builtin.debug:
    msg: Would build the packages, and copy them to {{ _common_build.directory }}.
  changed_when: true
  when: ansible_check_mode

- name: Build the packages
  when: not ansible_check_mode
  block:
    - name: Create a staging directory on the controller
      ansible.builtin.tempfile:
        state: directory
        prefix: aurora-cluster-
      delegate_to: localhost
      vars: &controller
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false
      register: _common_staging

    - name: Download and pack the sources on the controller
      ansible.builtin.command:
        argv: "{{ _common_build.command + ['export', _common_staging.path] + _common_build.options }}"
      delegate_to: localhost
      vars: *controller
      changed_when: true

    - name: Install the compiler
      aurora.cluster.deb_packages:
        packages: "{{ _common_build.tools }}"
      environment: "{{ _common_proxy }}"

    # Not in /tmp, which Debian 13 keeps in memory.
    - name: Create a build directory
      ansible.builtin.tempfile:
        state: directory
        path: /var/tmp
        prefix: aurora-cluster-build-
      register: _common_workspace

    - name: Copy the sources
      ansible.builtin.unarchive:
        src: "{{ _common_staging.path }}/sources.tar"
        dest: "{{ _common_workspace.path }}"
        extra_opts: [--no-same-owner]

    - name: Compile the packages
      ansible.builtin.command:
        argv: "{{ _common_argv | flatten }}"
      vars:
        _common_argv:
          - /usr/bin/python3
          - "{{ _common_workspace.path }}/embedded/packages.py"
          - compile
          - "{{ _common_workspace.path }}"
          - "{{ _common_build.options | select('equalto', '--java') | list }}"
      environment: {TMPDIR: "{{ _common_workspace.path }}"}
      changed_when: true

    - name: Copy the packages to the controller
      ansible.builtin.fetch:
        src: "{{ _common_workspace.path }}/packages.tar"
        dest: "{{ _common_staging.path }}/"
        flat: true

    - name: Store the packages
      ansible.builtin.command:
        argv: "{{ _common_build.command + ['import', _common_build.directory, '--archive=' ~ _common_staging.path ~ '/packages.tar']
          + _common_build.options }}"
      delegate_to: localhost
      vars: *controller
      changed_when: true
  rescue:
    - name: Report why the build failed
      ansible.builtin.fail:
        msg: >-
          Failed to build the packages on {{ inventory_hostname }}, in the step "{{ ansible_failed_task.name }}":
          {{ (ansible_failed_result.stderr | default('') or ansible_failed_result.msg) | trim | regex_replace('[.]$') }}.
          Fix the problem and run the playbook again, or set packages_build_machine to a different machine.
  always:
    - name: Remove the staging directory from the controller
      ansible.builtin.file:
        path: "{{ _common_staging.path }}"
        state: absent
      delegate_to: localhost
      vars: *controller
      when: _common_staging.path is defined

    - name: Remove the build directory
      ansible.builtin.file:
        path: "{{ _common_workspace.path }}"
        state: absent
      when: _common_workspace.path is defined
