---
# The settings come first, because the package starts its unit.
- name: Configure the node exporter
  aurora.cluster.component_files:
    files: "{{ __cluster_monitoring_files | aurora.cluster._files | aurora.cluster.packed }}"
  vars:
    __cluster_monitoring_files:
      - path: "{{ __cluster_monitoring_drop_in }}"
        content: "{{ __cluster_monitoring_node.drop_in }}"
  when: "'configure' in __cluster_monitoring_node.steps and cluster_monitoring_install_method == 'package'"

- name: Install the node exporter
  aurora.cluster.deb_packages:
    packages: "{{ cluster_monitoring_package_dependencies | select('match', __cluster_monitoring_node_exporter) | list or ['prometheus-node-exporter'] }}"
    bring: "{{ cluster_monitoring_package_source.directory | default(omit) }}"
  environment: "{{ 'aurora_cluster_proxy' | aurora.cluster._read }}"
  when: "'install' in __cluster_monitoring_node.steps and cluster_monitoring_install_method == 'package'"

- name: Start the node exporter
  ansible.builtin.systemd_service:
    name: prometheus-node-exporter.service
    state: "{{ 'restarted' if 'restart' in __cluster_monitoring_node.steps else 'started' }}"
    enabled: true
    daemon_reload: true
  # In check mode, a unit that would have been installed does not exist.
  when: "'retire' not in __cluster_monitoring_node.steps and not (ansible_check_mode and 'install' in __cluster_monitoring_node.steps)"

- name: Leave the port to the user's node exporter
  when: "'retire' in __cluster_monitoring_node.steps"
  block:
    - name: Stop and disable the collection's node exporter
      ansible.builtin.systemd_service:
        name: prometheus-node-exporter.service
        state: stopped
        enabled: false

    - name: Remove the settings of the collection's node exporter
      aurora.cluster.component_files:
        state: absent
        paths: ["{{ __cluster_monitoring_drop_in }}"]

- name: Wait until the machine serves its metrics
  aurora.cluster.node_exporter_info:
    host: "{{ inventory_hostname }}"
    port: "{{ cluster_monitoring_machine_port }}"
    directories: "{{ __cluster_monitoring_data_directories }}"
    timeout: "{{ cluster_monitoring_health_timeout }}"
  when: not ansible_check_mode
