---
- name: Drain and deregister the Mesos agent
  ansible.builtin.import_tasks: leave.yml

- name: Stop the Mesos agent and the observer permanently
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: retire
  vars:
    _common_about: "{{ __mesos_slave_about }}"
