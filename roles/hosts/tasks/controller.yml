---
- name: Add or remove the cluster's entries in the controller's hosts file
  ansible.builtin.include_tasks: _controller.yml
  when: (hosts_manage | bool and hosts_manage_controller | bool) or hosts_state == 'absent'
