---
- name: Configure monitoring
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: configure
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"
