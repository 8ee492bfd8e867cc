---
- name: Drain and deregister the Mesos agent
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/leave.yml"

- name: Stop and disable the Mesos agent and the Thermos observer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/retire
  vars:
    _common_about: "{{ __mesos_slave_about }}"
