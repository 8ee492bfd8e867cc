---
# Builds Aurora or Mesos in a checkout of the user's, and keeps the archives for the roles; docs/which-aurora.md.
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Find the build machine
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Check that the build machine is in the inventory
      ansible.builtin.fail:
        msg: >-
          Nothing has been built. build_machine ({{ build_machine }}) is not in the inventory. Correct the variable, or unset it to build on the controller.
      when: build_machine | default('localhost') not in groups['all'] + ['localhost']

- name: Check --limit
  ansible.builtin.import_playbook: plays/require_host_in_limit.yml
  vars:
    _run_needed: "{{ hostvars['localhost'].build_machine | default('localhost') }}"

# Only a second play can read the variable from the inventory, because Ansible has no machine's variables when it chooses those of the first.
- name: Build archives from a checkout
  hosts: "{{ hostvars['localhost'].build_machine | default('localhost') }}"
  gather_facts: false
  vars: # an inventory may list localhost, which Ansible would then reach by ssh
    __here: "{{ inventory_hostname == 'localhost' }}"
    ansible_connection: "{{ 'local' if __here else hostvars[inventory_hostname].ansible_connection | default('ssh') }}"
    ansible_python_interpreter: "{{ ansible_playbook_python if __here else hostvars[inventory_hostname].ansible_python_interpreter | default('auto_silent') }}"
  tasks:
    - name: Build and store the archives
      ansible.builtin.import_role:
        name: aurora.cluster.build
