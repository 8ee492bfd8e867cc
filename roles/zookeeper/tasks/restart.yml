---
- name: Restart the ZooKeeper server without reconfiguring it
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"
  vars:
    _common_restart: true

- name: Check the health of the ZooKeeper server
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
