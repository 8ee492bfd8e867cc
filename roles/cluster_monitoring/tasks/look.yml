---
- name: Gather facts about the monitoring services
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/facts
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"
