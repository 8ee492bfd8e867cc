---
# Makes the packages of Mesos and Aurora whose sources are in the collection: on this computer and without root, or else on a machine; docs/which-aurora.md.
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Check --limit
  ansible.builtin.import_playbook: plays/require_host_in_limit.yml
  vars:
    _run_needed: localhost

- name: Build the Mesos and Aurora packages
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  vars:
    ansible_become: false # whatever the inventory says of its machines
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    # The settings of a machine of the inventory, because localhost has no inventory_dir.
    __first: "{{ (groups['aurora_cluster'] | default([], true) + ['localhost']) | first }}"
    __named: "{{ (hostvars[__first].aurora_cluster_packages | default({}, true)).directory | default('', true) }}"
    __chosen: "{{ 'packages_build_machine' | aurora.cluster._read(hostvars[__first]) }}"
    __builder: "{{ __chosen or (groups['devtools'] | default([]) + ['localhost']) | first }}"
    # Its schedulers need a package of their own.
    __clusterd: "{{ 'clusterd' in groups['aurora_cluster'] | default([], true) | map('extract', hostvars, 'aurora_cluster_mesos_distribution')
      | select('defined') }}"
    __cache: "{{ lookup('ansible.builtin.env', 'XDG_CACHE_HOME') | default('~/.cache', true) | expanduser }}"
    __outcome: "{{ __packages.stdout | from_json }}"
  tasks:
    - name: Check that the build machine is in the inventory
      ansible.builtin.fail:
        msg: Nothing has been built. packages_build_machine ({{ __chosen }}) is not in the inventory. Correct the variable, or unset it.
      when: __builder not in groups['all'] + ['localhost']

    - name: Choose the package directory
      ansible.builtin.set_fact:
        __aurora_cluster_build:
          directory: "{{ __named | default('packages', true) | expanduser | realpath }}"
          named: "{{ __named | length > 0 }}"
          # -B: compiled Python files would go into the collection.
          command: ["{{ ansible_playbook_python }}", -B, "{{ playbook_dir }}/../embedded/packages.py"]
          options: "{{ ['--downloads=' ~ __cache ~ '/aurora-cluster'] + (['--java'] if __clusterd else []) }}"

    - name: Build the packages
      ansible.builtin.command:
        argv: "{{ __argv | flatten }}"
      vars:
        __argv:
          - "{{ __aurora_cluster_build.command }}"
          - build
          - "{{ __aurora_cluster_build.directory }}"
          - "{{ __aurora_cluster_build.options }}"
          - "{{ ['--elsewhere'] if __chosen not in ('', 'localhost') else [] }}"
          - "{{ ['--check'] if ansible_check_mode else [] }}"
      check_mode: false
      register: __packages
      changed_when: __packages.rc == 0 and __outcome.changed
      failed_when: false # the next task reports the error without the command line

    - name: Fail if a package could not be built
      ansible.builtin.fail:
        msg: "Failed to build the packages in {{ __aurora_cluster_build.directory }}: {{ __packages.stderr or __packages.msg }}"
      when: __packages.rc != 0

    - name: Leave the build to a machine
      when: __outcome.obstacle | length > 0
      block:
        - name: Fail if there is no machine for the build
          ansible.builtin.fail:
            msg: >-
              This computer cannot build the packages: {{ __outcome.obstacle }}. To build them on a machine of the inventory, set packages_build_machine
              to its name.
          when: __builder == 'localhost'

        - name: Choose the build machine
          ansible.builtin.set_fact:
            __aurora_cluster_build: "{{ __aurora_cluster_build | combine({'machine': __builder, 'tools': __outcome.tools}) }}"

        - name: Show the build machine
          aurora.cluster.show:
            lines:
              - "The packages are built on {{ __builder }}, not on this computer ({{ __outcome.obstacle | regex_replace('; (run:|build) .*') }})."
              - "{{ __builder }} gets these packages from its apt sources, and keeps them: {{ __outcome.tools | join(', ') }}."

- name: Build the packages on a machine
  hosts: "{{ (hostvars | default({})).localhost.__aurora_cluster_build.machine | default('all:!all') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Build the packages and copy them to the controller
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: install/embedded_packages
      vars:
        _common_build: "{{ hostvars.localhost.__aurora_cluster_build }}"

- name: Report the packages
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    __build: "{{ __aurora_cluster_build }}"
  tasks:
    - name: Fail if the build machine was left out
      ansible.builtin.fail:
        msg: Nothing has been built, because --limit leaves out the build machine {{ __build.machine }}. Run the playbook without --limit.
      when: __build.machine is defined and hostvars[__build.machine]._common_machine is undefined

    - name: Show the package directory
      ansible.builtin.debug:
        msg: "The packages are in {{ __build.directory }}.{{ '' if __build.named
          else ' In the inventory, set this for all hosts: aurora_cluster_packages: {directory: ' ~ __build.directory ~ '}' }}"
      when: not ansible_check_mode
