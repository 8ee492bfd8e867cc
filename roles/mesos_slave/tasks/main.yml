---
- name: Check the variables, if no playbook of the collection has
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: check_alone
  vars:
    _common_about: "{{ __mesos_slave_about }}"
  when: __aurora_cluster_plan is undefined

- name: Install the Mesos agent
  ansible.builtin.include_tasks: install.yml
  # Not where a play before this one has seen the programs or brought them.
  when: "'mesos_slave' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Mesos agent
  ansible.builtin.import_tasks: configure.yml

- name: Start the Mesos agent
  ansible.builtin.import_tasks: service.yml

- name: Check the health of the Mesos agent
  ansible.builtin.import_tasks: health.yml
