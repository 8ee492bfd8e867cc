---
# Imported by the playbooks that begin with neither preflight.yml nor require_hosts.yml.
- name: Check the options
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the options
      ansible.builtin.import_tasks: tasks/check_options.yml
