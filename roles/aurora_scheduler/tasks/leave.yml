---
- name: Remove the Aurora scheduler from the ensemble
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/leave
  vars:
    _common_about: "{{ __aurora_scheduler_about }}"
