---
- name: Uninstall monitoring
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/uninstall
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"

- name: Remove the node exporter's settings
  aurora.cluster.component_files:
    state: absent
    paths: ["{{ __cluster_monitoring_drop_in }}"]

- name: Remove the node exporter
  when: "'prometheus-node-exporter' in ansible_facts['aurora_cluster_cluster_monitoring'].ownership.packages"
  aurora.cluster.software_absent:
    packages: [prometheus-node-exporter]
