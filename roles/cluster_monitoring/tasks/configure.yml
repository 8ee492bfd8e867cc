---
- name: Check the receiver of alerts with amtool
  aurora.cluster.alert_receiver:
    settings: "{{ __cluster_monitoring_ways | to_json }}"
    secrets: "{{ __cluster_monitoring_ways | aurora.cluster._receiver_secrets }}"
  when: __cluster_monitoring_sends

- name: Configure monitoring
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/configure
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"
