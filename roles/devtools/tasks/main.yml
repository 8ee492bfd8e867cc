---
- name: Check the variables, if no playbook of the collection has
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: check_alone
  vars:
    _common_about: "{{ __devtools_about }}"
  when: __aurora_cluster_plan is undefined

- name: Install the Aurora clients
  ansible.builtin.include_tasks: install.yml
  # Not where a play before this one has seen the programs or brought them.
  when: "'devtools' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Aurora clients
  ansible.builtin.import_tasks: configure.yml

- name: Check that the Aurora clients work
  ansible.builtin.import_tasks: health.yml
