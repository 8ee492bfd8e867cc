---
- name: Check which task isolation features the machine supports
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/cgroups.yml"

- name: Configure the Mesos agent
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: configure
  vars:
    _common_about: "{{ __mesos_slave_about }}"
