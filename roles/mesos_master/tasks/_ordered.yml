---
# For playbooks, because include_role loads only a role's own files.
- name: Carry out the member's order
  ansible.builtin.import_tasks: "{{ role_path }}/../_common/tasks/_member.yml"
  vars:
    _common_role: mesos_master
