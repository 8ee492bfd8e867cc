---
- name: Uninstall the Mesos master
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/uninstall
  vars:
    _common_about: "{{ __mesos_master_about }}"
