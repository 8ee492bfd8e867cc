---
- name: Restart the monitoring services without reconfiguring them
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"
  vars:
    _common_restart: true

- name: Check the health of the monitoring services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
