---
# Where there is a network, for one where there is none: completes the directory of packages; docs/networks.md.
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Check --limit
  ansible.builtin.import_playbook: plays/require_host_in_limit.yml
  vars:
    _run_needed: localhost

- name: Check that the bundle directory is set
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  vars: &here
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    # As a machine of the inventory has it: localhost has no inventory_dir.
    __first_machine: "{{ groups['aurora_cluster'] | default([], true) | first | default('localhost') }}"
    __directory: "{{ hostvars[__first_machine].aurora_cluster_packages.directory | default('', true) }}"
  tasks:
    - name: Check that the bundle directory is set
      ansible.builtin.fail:
        msg: >-
          Nothing has been downloaded. aurora_cluster_packages does not specify a directory. In the inventory group "all", set the variable to {directory: …},
          giving the path on the controller where the packages should be stored.
      when: __directory | length == 0

# After the first play, because hostvars is not defined before it.
- name: Download the Aurora scheduler release
  ansible.builtin.import_playbook: plays/download_scheduler.yml

- name: Download everything needed for an offline installation
  hosts: localhost
  connection: local
  gather_facts: false
  vars: *here
  tasks:
    - name: Download ansible-core and the collection's Python dependencies
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - -m
          - pip
          - download
          - "--only-binary=:all:"
          - --dest={{ __directory }}/python
          - --requirement={{ playbook_dir }}/../meta/ee-requirements.txt
          - ansible-core=={{ ansible_version.full }}
      register: __wheels
      changed_when: "'Saved ' in __wheels.stdout"

    - name: Download the packages for the machines, including dependencies
      aurora.cluster.deb_bundle:
        path: "{{ __directory }}"
        packages: "{{ hostvars | aurora.cluster.machine_packages(groups) }}"
