---
__cluster_monitoring_prometheus:
  unit: cluster-prometheus.service
  description: Prometheus for ZooKeeper, Mesos and Aurora
  user: prometheus
  group: prometheus
  exec_start: /usr/bin/prometheus $PROMETHEUS_ARGS
  unit_section: {}
  service_section: "{{ __cluster_monitoring_service_section | combine(__cluster_monitoring_login_section if _common_secured else {}) }}"
  environment_file: /etc/default/cluster-prometheus
  environment:
    PROMETHEUS_ARGS: "{{ __cluster_monitoring_prometheus_flags | combine(__cluster_monitoring_login_flags if _common_secured else {})
      | aurora.cluster.command_flags }}"
  directories:
    - {path: "{{ cluster_monitoring_data_dir }}", owner: prometheus, group: prometheus, mode: "0750"}
  files:
    - path: "{{ __cluster_monitoring_directory }}/prometheus.yml"
      content: "{{ __cluster_monitoring_settings | to_nice_yaml(sort_keys=false) }}"
    - path: "{{ __cluster_monitoring_directory }}/rules.yml"
      src: rules.yml
    - path: /usr/local/lib/cluster-exporter/web_config.py
      src: web_config.py
      when: "{{ _common_secured }}"
    - path: /etc/aurora-cluster/cluster-monitoring.pem
      content: "{{ _common_pem }}"
      group: prometheus
      mode: "0640"
      secret: true
      when: "{{ _common_tls }}"
  programs: "{{ __cluster_monitoring_programs }}"

__cluster_monitoring_prometheus_flags:
  config.file: "{{ __cluster_monitoring_directory }}/prometheus.yml"
  storage.tsdb.path: "{{ cluster_monitoring_data_dir }}"
  storage.tsdb.retention.time: "{{ 'cluster_monitoring_retention' | aurora.cluster._read }}"
  web.console.libraries: "{{ __cluster_monitoring_directory }}/consoles"
  web.console.templates: "{{ __cluster_monitoring_directory }}/consoles"
  web.external-url: "{{ 'https' if _common_tls else 'http' }}://{{ _common_address }}:{{ cluster_monitoring_port }}/"
  web.listen-address: "{{ _common_address }}:{{ cluster_monitoring_port }}"
# In a secured cluster, Prometheus asks for a login.
__cluster_monitoring_login_section:
  ExecStartPre: +/usr/bin/python3 /usr/local/lib/cluster-exporter/web_config.py
__cluster_monitoring_login_flags:
  web.config.file: /run/aurora-cluster/prometheus-web.yml

__cluster_monitoring_settings:
  global:
    scrape_interval: "{{ 'cluster_monitoring_interval' | aurora.cluster._read }}"
    evaluation_interval: "{{ 'cluster_monitoring_interval' | aurora.cluster._read }}"
    external_labels:
      cluster: "{{ __cluster_monitoring_name }}"
  rule_files: [rules.yml]
  scrape_configs:
    - job_name: cluster
      file_sd_configs:
        - files: [targets.json]
      # The label route is the route's name in the inventory, from HAProxy's name for it.
      metric_relabel_configs:
        - {source_labels: [proxy], regex: "route:(.*)", target_label: route}
        - {source_labels: [route], regex: "_(:.*)?", target_label: route, replacement: "*$1"}
        - &slash {source_labels: [route], regex: "([^:]*):(.*)", target_label: route, replacement: $1/$2}
        - *slash
        - *slash
    - job_name: tasks
      http_sd_configs:
        - url: http://127.0.0.1:{{ cluster_monitoring_exporter_port }}/tasks
          refresh_interval: "{{ 'cluster_monitoring_interval' | aurora.cluster._read }}"
      sample_limit: 10000
      body_size_limit: 10MB # Prometheus reads the whole response before it counts the samples
      # No job may set off or silence the cluster's alerts with a metric of the same name.
      metric_relabel_configs:
        - source_labels: [__name__]
          regex: "((aurora_(?:job|cron|task)|master|registrar_(?:log|state)|slave|task_store|zk|node|haproxy|framework|scheduler_backup|certificate\
            |authority|jvm_memory_heap_mb)_.*|ALERTS|ALERTS_FOR_STATE)"
          target_label: __name__
          replacement: exported_$1
  alerting:
    alertmanagers: "{{ [{'static_configs': [{'targets': ['127.0.0.1:' ~ cluster_monitoring_alertmanager_port]}]}] if __cluster_monitoring_sends else [] }}"
