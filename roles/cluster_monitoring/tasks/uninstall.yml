---
- name: Uninstall monitoring
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: uninstall
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"

- name: Check whether this role installed the node exporter
  ansible.builtin.stat:
    path: "{{ __cluster_monitoring_mark }}"
  register: __cluster_monitoring_marked

- name: Remove the node exporter
  when: __cluster_monitoring_marked.stat.exists
  block:
    - name: Remove the package
      ansible.builtin.apt:
        name: prometheus-node-exporter
        state: absent
        lock_timeout: 120

    - name: Remove the marker file
      ansible.builtin.file:
        path: "{{ __cluster_monitoring_mark }}"
        state: absent
