---
- name: Add or remove the cluster's entries in the controller's hosts file
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_controller.yml"
  vars:
    __hosts_switched_on: "{{ 'hosts_manage' | aurora.cluster._read and 'hosts_manage_controller' | aurora.cluster._read }}"
  when: __hosts_switched_on or hosts_state == 'absent' or __hosts_by_name | default(false)
