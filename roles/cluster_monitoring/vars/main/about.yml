---
# The description of this component. The entry points of _common read it.
__cluster_monitoring_about:
  component: cluster_monitoring
  title: the monitoring services
  also_installs: [prometheus-node-exporter]
  daemons:
    - "{{ __cluster_monitoring_exporter }}"
    - "{{ __cluster_monitoring_prometheus }}"
    - "{{ __cluster_monitoring_alertmanager }}"
  state:
    settings: []
    directories: ["{{ cluster_monitoring_data_dir }}"]
    # The name of a block of samples has 26 characters, and begins with the time.
    own: [wal, wbl, chunks_head, lock, queries.active, snapshots, alertmanager, "0[0-9]{{ '[0-9A-Z]' * 24 }}*"]
  # Prometheus reads these again by itself, so that it need not restart for a new machine.
  directories:
    - path: "{{ __cluster_monitoring_directory }}/consoles"
  files:
    - path: "{{ __cluster_monitoring_directory }}/targets.json"
      # A removal runs on every machine, and needs only the path.
      content: "{{ 'unused' if _common_removing is defined else groups | aurora.cluster._monitored(hostvars, inventory_hostname, _common_tls) | to_nice_json }}"
    - path: "{{ __cluster_monitoring_directory }}/grafana.json"
      template: grafana.json.j2
    - path: "{{ __cluster_monitoring_directory }}/consoles/cluster.html"
      template: cluster.html.j2

__cluster_monitoring_name: "{{ groups | aurora.cluster.cluster_name(hostvars) }}"
__cluster_monitoring_directory: /etc/cluster-monitoring
__cluster_monitoring_drop_in: /etc/systemd/system/prometheus-node-exporter.service.d/aurora-cluster.conf
__cluster_monitoring_data_directories: "{{ hostvars | aurora.cluster.machine_directories(groups, inventory_hostname)
  + ([cluster_monitoring_data_dir] if 'cluster_monitoring' in group_names else []) }}"
# Debian's own units of these packages. A machine on which they run already keeps them.
__cluster_monitoring_debian_units: [prometheus.service, prometheus-alertmanager.service]

__cluster_monitoring_programs:
  - install_method: "{{ cluster_monitoring_install_method }}"
    package: "{{ cluster_monitoring_package_name }}"
    version: "{{ cluster_monitoring_package_version }}"
    dependencies: "{{ __cluster_monitoring_dependencies }}"
# The entry point machine installs the node exporter, because a machine may have another one.
__cluster_monitoring_dependencies: "{{ cluster_monitoring_package_dependencies | reject('match', __cluster_monitoring_node_exporter) | list
  + __cluster_monitoring_libraries }}"
# web_config.py needs bcrypt, and the exporter kazoo.
__cluster_monitoring_libraries: "{{ (['python3-bcrypt'] if cluster_monitoring_install_method == 'package' or _common_secured else []) + ['python3-kazoo'] }}"
__cluster_monitoring_node_exporter: prometheus-node-exporter($|[=/])
__cluster_monitoring_service_section:
  NoNewPrivileges: "yes"
  PrivateTmp: "yes"
  ProtectHome: "yes"
  ProtectSystem: full
