---
# Imported before the first look at a machine, so that an operation keeps the security of a running cluster as it is.
# With `_run_deploys`, an open cluster is not taken as it is, and preflight refuses it. `_run_brings` are the components that get new protections.
- name: Find how the running cluster is secured
  hosts: "{{ ('aurora_cluster' if __machines and (__may_hold or __has_held) else 'all:!all') | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always, preflight_machines]
  vars:
    __machines: "{{ groups['aurora_cluster'] | default([]) }}"
    __protected: "{{ _run_brings | default([]) | aurora.cluster._team_writers(ansible_run_tags | default([]), ansible_skip_tags | default([])) }}"
    __may_hold: "{{ _run_deploys is undefined or ansible_limit is defined or __protected | length < 2 }}" # a whole site holds nothing back
    __has_held: "{{ hostvars[__machines | first]._common_holds | default([]) | length > 0 }}" # for an earlier playbook of this command
  tasks:
    - name: Find how the running cluster is secured
      ansible.builtin.include_tasks: tasks/hold_back.yml # an old ansible-core could not read it
      run_once: true
