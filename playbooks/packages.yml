---
# Makes the packages of Mesos and Aurora whose sources are in the collection, on this computer and without root; docs/own-machines.md.
- name: Build the Mesos and Aurora packages
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  vars:
    ansible_become: false # whatever the inventory says of its machines
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    # As a machine of the inventory has it: localhost has no inventory_dir.
    __named: "{{ (hostvars[(groups['aurora_cluster'] | default([], true) + ['localhost']) | first].aurora_cluster_packages | default({}, true)).directory
      | default('', true) }}"
    __directory: "{{ __named | default('packages', true) | expanduser | realpath }}"
    # Its schedulers need a package of their own.
    __clusterd: "{{ groups['aurora_cluster'] | default([], true) | map('extract', hostvars)
      | selectattr('aurora_cluster_mesos_distribution', 'defined') | selectattr('aurora_cluster_mesos_distribution', 'equalto', 'clusterd') | length > 0 }}"
  tasks:
    - name: Build the packages
      ansible.builtin.command:
        argv: "{{ [ansible_playbook_python, playbook_dir ~ '/../embedded/' ~ item ~ '/build.py', __directory,
          '--downloads=' ~ (lookup('ansible.builtin.env', 'XDG_CACHE_HOME') | default('~/.cache', true) | expanduser) ~ '/aurora-cluster']
          + (['--java'] if item == 'mesos' and __clusterd else []) }}"
      environment: {PYTHONDONTWRITEBYTECODE: "1"} # it would go into the collection
      loop: [mesos, aurora]
      loop_control: {break_when: __packages.rc | default(0) != 0}
      register: __packages
      changed_when: __packages.rc == 0 and __packages.stdout | length > 0 and ' is current' not in __packages.stdout
      failed_when: false # the next task reports the error without the build's other output

    - name: Fail if a package could not be built
      ansible.builtin.fail:
        msg: "Failed to build the packages in {{ __directory }}: {{ __packages.results[-1].stderr | regex_replace('^build.py: ', '') }}"
      when: __packages.results[-1].rc | default(0) != 0

    - name: Show the package directory
      ansible.builtin.debug:
        msg: "The packages are in {{ __directory }}.{{ '' if __named
          else ' In the inventory, set this for all hosts: aurora_cluster_packages: {directory: ' ~ __directory ~ '}' }}"
      when: not ansible_check_mode
