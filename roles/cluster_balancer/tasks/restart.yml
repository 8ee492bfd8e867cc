---
- name: Reload the load balancer without reconfiguring it
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"
  vars:
    _common_restart: true

- name: Check the health of the load balancer
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
