---
- name: Check whether the machine serves its metrics
  aurora.cluster.node_exporter_info:
    host: "{{ inventory_hostname }}"
    port: "{{ cluster_monitoring_machine_port }}"
    directories: "{{ __cluster_monitoring_data_directories }}"
  register: __cluster_monitoring_node

- name: Set up the node exporter
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_node_exporter.yml"
  when: __cluster_monitoring_node.steps | length > 0
