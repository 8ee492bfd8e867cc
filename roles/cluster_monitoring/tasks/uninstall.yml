---
- name: Uninstall monitoring
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: uninstall
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"

- name: Remove the node exporter
  when: "'prometheus-node-exporter' in ansible_facts['aurora_cluster_cluster_monitoring'].ownership.packages"
  block:
    - name: Remove the package
      ansible.builtin.apt:
        name: prometheus-node-exporter
        state: absent
        lock_timeout: 120

    - name: Update the record of installed packages
      aurora.cluster.component_files:
        state: absent
        paths: []
