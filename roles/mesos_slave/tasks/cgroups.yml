---
- name: Check which task isolation features the machine supports
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_contain.yml"
  when: _common_machine is not defined or __mesos_slave_refusals | select | length > 0
