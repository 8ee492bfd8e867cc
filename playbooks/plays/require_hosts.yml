---
# Imported first by what would do nothing without machines, and look as if all were well.
- name: Check that the inventory has machines
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the inventory has machines
      ansible.builtin.import_tasks: tasks/check_machines.yml

    - name: Check the options
      ansible.builtin.import_tasks: tasks/check_options.yml
