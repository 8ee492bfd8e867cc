---
- name: Start the monitoring services, or restart them with new settings
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/service
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"
