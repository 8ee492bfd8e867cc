---
- name: Remove the Mesos master from the ensemble
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/leave
  vars:
    _common_about: "{{ __mesos_master_about }}"
