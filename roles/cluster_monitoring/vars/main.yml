---
# What this component is, for the entry points of _common that look, configure and start.
__cluster_monitoring_about:
  component: cluster_monitoring
  title: the monitoring services
  also_installs: [prometheus-node-exporter]
  daemons: "{{ [__cluster_monitoring_exporter, __cluster_monitoring_prometheus]
    + ([__cluster_monitoring_alertmanager] if __cluster_monitoring_sends else []) }}"
  state:
    settings: []
    directories: ["{{ cluster_monitoring_data_dir }}"]
    patterns: [wal]
    # The name of a block of samples has 26 characters, and begins with the time.
    own: [wal, wbl, chunks_head, lock, queries.active, snapshots, alertmanager, "0[0-9]{{ '[0-9A-Z]' * 24 }}*"]
  # Prometheus reads these again by itself, so that it need not restart for a new machine.
  directories: "{{ {__cluster_monitoring_directory ~ '/consoles': {'owner': 'root', 'group': 'root', 'mode': '0755'}} }}"
  files: "{{ {
    __cluster_monitoring_directory ~ '/targets.json': {'content': __cluster_monitoring_targets | to_nice_json} | combine(__cluster_monitoring_rights),
    __cluster_monitoring_directory ~ '/grafana.json': {'content': lookup('ansible.builtin.template', 'grafana.json.j2')}
      | combine(__cluster_monitoring_rights),
    __cluster_monitoring_directory ~ '/consoles/cluster.html': {'content': lookup('ansible.builtin.template', 'cluster.html.j2')}
      | combine(__cluster_monitoring_rights)} }}"
__cluster_monitoring_directory: /etc/cluster-monitoring
__cluster_monitoring_drop_in: /etc/systemd/system/prometheus-node-exporter.service.d/aurora-cluster.conf
__cluster_monitoring_data_directories: "{{ hostvars | aurora.cluster.machine_directories(groups, inventory_hostname)
  + ([cluster_monitoring_data_dir] if 'cluster_monitoring' in group_names else []) }}"
__cluster_monitoring_rights: {owner: root, group: root, mode: "0644"}
# Debian's own units of these packages. A machine on which they run already keeps them.
__cluster_monitoring_debian_units: [prometheus.service, prometheus-alertmanager.service]
__cluster_monitoring_targets: "{{ groups | aurora.cluster._monitored(hostvars, inventory_hostname, _common_tls) }}"
__cluster_monitoring_url: "{{ 'https' if _common_tls else 'http' }}://{{ _common_address }}:{{ cluster_monitoring_port }}/"

# Root's, because it logs in with the machine's credentials; it has no other right of root.
__cluster_monitoring_exporter:
  unit: cluster-exporter.service
  description: Metrics of ZooKeeper, Mesos and Aurora for Prometheus
  user: root
  group: root
  exec_start: >-
    /usr/bin/python3 /usr/local/lib/cluster-exporter/exporter.py {{ cluster_monitoring_exporter_port }} {{ __cluster_monitoring_directory }}/targets.json
  unit_section: {}
  service_section: "{{ __cluster_monitoring_service_section | combine({'CapabilityBoundingSet': '', 'ProtectSystem': 'strict'}) }}"
  environment_file: /etc/default/cluster-exporter
  environment:
    ANNOUNCER_ENSEMBLE: "{{ __cluster_monitoring_announcing.ensemble }}"
    ANNOUNCER_PATH: "{{ __cluster_monitoring_announcing.path }}"
    ANNOUNCER_LOGIN: "{{ __cluster_monitoring_login_file | first | default(__cluster_monitoring_announcing.login) }}"
  directories:
    /usr/local/lib/cluster-exporter: &directory {owner: root, group: root, mode: "0755"}
    /usr/local/lib/cluster-exporter/announcements: *directory
  files: "{{ {
    '/usr/local/lib/cluster-exporter/exporter.py': {'content': lookup('ansible.builtin.file', 'exporter.py', rstrip=false)}
      | combine(__cluster_monitoring_rights),
    '/usr/local/lib/cluster-exporter/fetch.py': {'content': lookup('ansible.builtin.file', __cluster_monitoring_fetch, rstrip=false)}
      | combine(__cluster_monitoring_rights)}
    | combine('/usr/local/lib/cluster-exporter' | aurora.cluster._announcements_package) }}"
  user_files: "{{ __cluster_monitoring_login_file }}"
  programs: "{{ __cluster_monitoring_programs }}"
# With which the collection's modules ask the daemons too.
__cluster_monitoring_fetch: "{{ role_path }}/../../plugins/module_utils/_look/fetch.py"
__cluster_monitoring_announcing: "{{ hostvars | aurora.cluster._announcing(groups) if groups['aurora_scheduler'] | default([])
  else {'ensemble': '', 'path': '', 'login': ''} }}"
# The executors' login for ZooKeeper, if the user has set one: from mesos_slave_files, or else the file at the same path on this machine.
__cluster_monitoring_login_source: "{{ hostvars | aurora.cluster._login_file(groups, __cluster_monitoring_announcing.login) }}"
__cluster_monitoring_login_file: "{{ {'/etc/aurora-cluster/cluster-exporter-zookeeper.json': __cluster_monitoring_login_source
  | combine({'owner': 'root', 'group': 'root', 'mode': '0600'})} if __cluster_monitoring_login_source else {} }}"

__cluster_monitoring_prometheus:
  unit: cluster-prometheus.service
  description: Prometheus for ZooKeeper, Mesos and Aurora
  user: prometheus
  group: prometheus
  exec_start: /usr/bin/prometheus $PROMETHEUS_ARGS
  unit_section: {}
  service_section: "{{ __cluster_monitoring_service_section
    | combine({'ExecStartPre': '+/usr/bin/python3 /usr/local/lib/cluster-exporter/web_config.py'} if _common_secured else {}) }}"
  environment_file: /etc/default/cluster-prometheus
  environment: "{{ {'PROMETHEUS_ARGS': {
      'config.file': __cluster_monitoring_directory ~ '/prometheus.yml',
      'storage.tsdb.path': cluster_monitoring_data_dir,
      'storage.tsdb.retention.time': 'cluster_monitoring_retention' | aurora.cluster._read,
      'web.console.libraries': __cluster_monitoring_directory ~ '/consoles',
      'web.console.templates': __cluster_monitoring_directory ~ '/consoles',
      'web.external-url': __cluster_monitoring_url,
      'web.listen-address': _common_address ~ ':' ~ cluster_monitoring_port,
    } | combine({'web.config.file': '/run/aurora-cluster/prometheus-web.yml'} if _common_secured else {}) | aurora.cluster.command_flags} }}"
  directories: "{{ {cluster_monitoring_data_dir: {'owner': 'prometheus', 'group': 'prometheus', 'mode': '0750'}} }}"
  files: "{{ {
    __cluster_monitoring_directory ~ '/prometheus.yml': {'content': __cluster_monitoring_settings | to_nice_yaml(sort_keys=false)}
      | combine(__cluster_monitoring_rights),
    __cluster_monitoring_directory ~ '/rules.yml': {'content': lookup('ansible.builtin.file', 'rules.yml', rstrip=false)}
      | combine(__cluster_monitoring_rights)}
    | combine({'/usr/local/lib/cluster-exporter/web_config.py': {'content': lookup('ansible.builtin.file', 'web_config.py', rstrip=false)}
      | combine(__cluster_monitoring_rights)} if _common_secured else {},
      {'cluster-monitoring.pem': _common_pem} | aurora.cluster.secret_files('prometheus') if _common_tls else {}) }}"
  programs: "{{ __cluster_monitoring_programs }}"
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
          regex: ((master|slave|task_store|zk|node|haproxy|framework|scheduler_backup|certificate|authority|jvm_memory_heap_mb)_.*)
          target_label: __name__
          replacement: exported_$1
  alerting:
    alertmanagers: "{{ [{'static_configs': [{'targets': ['127.0.0.1:' ~ cluster_monitoring_alertmanager_port]}]}] if __cluster_monitoring_sends else [] }}"

__cluster_monitoring_alertmanager:
  unit: cluster-alertmanager.service
  description: Alertmanager for ZooKeeper, Mesos and Aurora
  user: prometheus
  group: prometheus
  exec_start: /usr/bin/prometheus-alertmanager $ALERTMANAGER_ARGS
  unit_section: {}
  service_section: "{{ __cluster_monitoring_service_section }}"
  environment_file: /etc/default/cluster-alertmanager
  environment: "{{ {'ALERTMANAGER_ARGS': {
      'cluster.listen-address': '',
      'config.file': __cluster_monitoring_directory ~ '/alertmanager.yml',
      'storage.path': cluster_monitoring_data_dir ~ '/alertmanager',
      'web.listen-address': '127.0.0.1:' ~ cluster_monitoring_alertmanager_port,
    } | aurora.cluster.command_flags} }}"
  directories: "{{ {cluster_monitoring_data_dir: {'owner': 'prometheus', 'group': 'prometheus', 'mode': '0750'}} }}"
  files: "{{ {__cluster_monitoring_directory ~ '/alertmanager.yml': {'content': __cluster_monitoring_ways | to_nice_yaml(sort_keys=false),
    'owner': 'root', 'group': 'prometheus', 'mode': '0640', 'secret': true}} }}"
  programs: "{{ __cluster_monitoring_programs }}"
__cluster_monitoring_sends: "{{ cluster_monitoring_alerts_to | length > 0 or cluster_monitoring_receiver | length > 0 }}"
__cluster_monitoring_ways: "{{ 'cluster_monitoring_alerts_to' | aurora.cluster._read | aurora.cluster._alertmanager_settings(
  'cluster_monitoring_mail_from' | aurora.cluster._read, 'cluster_monitoring_mail_server' | aurora.cluster._read,
  'cluster_monitoring_receiver' | aurora.cluster._read) }}"

__cluster_monitoring_programs: "{{ cluster_monitoring_install_method | aurora.cluster.programs(cluster_monitoring_package_name,
  cluster_monitoring_package_version, __cluster_monitoring_dependencies) }}"
# The entry point machine installs the node exporter, because a machine may have another one. web_config.py needs bcrypt, and the exporter kazoo.
__cluster_monitoring_dependencies: "{{ cluster_monitoring_package_dependencies | reject('match', __cluster_monitoring_node_exporter) | list
  + (['python3-bcrypt'] if cluster_monitoring_install_method == 'package' or _common_secured else []) + ['python3-kazoo'] }}"
__cluster_monitoring_node_exporter: prometheus-node-exporter($|[=/])
__cluster_monitoring_service_section:
  NoNewPrivileges: "yes"
  PrivateTmp: "yes"
  ProtectHome: "yes"
  ProtectSystem: full

# What the page and Grafana's dashboard show. Lines without a name are one for each machine (or `label`), and of many the highest.
__cluster_monitoring_graphs: "{{ __cluster_monitoring_cluster_graphs
  + (__cluster_monitoring_route_graphs if groups['cluster_balancer'] | default([]) else []) }}"
__cluster_monitoring_route_graphs:
  - title: Requests per second
    label: route
    lines:
      - query: topk(8, sum by (route) (rate(haproxy_backend_http_responses_total{route!=""}[5m])))
  - title: Requests with status 500 or above
    label: route
    unit: share
    lines:
      - query: >-
          topk(8, sum by (route) (rate(haproxy_backend_http_responses_total{route!="", code="5xx"}[5m]))
          / (sum by (route) (rate(haproxy_backend_http_responses_total[5m])) > 0))
  - title: Response time of the last 1024 requests
    label: route
    unit: ms
    lines:
      - query: topk(8, 1000 * max by (route) (haproxy_backend_response_time_average_seconds{route!=""}))
  - title: Open connections
    label: route
    lines:
      - query: topk(8, sum by (route) (haproxy_backend_current_sessions{route!=""}))
__cluster_monitoring_cluster_graphs:
  - title: Tasks
    lines:
      - {name: running, query: sum(master_tasks_running)}
      - {name: waiting for an agent, query: sum(task_store_PENDING)}
      - {name: delayed after a crash, query: sum(task_store_THROTTLED)}
      - {name: recently lost, query: sum(task_store_LOST)}
  - title: Mesos agents
    lines:
      - {name: active, query: sum(master_slaves_active)}
      - {name: not connected, query: sum(master_slaves_disconnected) + sum(master_slaves_unreachable)}
  - title: Allocated to tasks
    unit: share
    lines:
      - {name: processors, query: max(master_cpus_percent)}
      - {name: memory, query: max(master_mem_percent)}
      - {name: disk, query: max(master_disk_percent)}
  - title: CPU in use
    unit: share
    lines:
      - query: topk(8, 1 - avg by (machine) (rate(node_cpu_seconds_total{mode="idle"}[5m])))
  - title: Memory in use
    unit: share
    lines:
      - query: topk(8, max by (machine) (1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes))
  - title: Disk in use
    unit: share
    lines:
      - query: >-
          topk(8, max by (machine) (1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|erofs|udf"} / node_filesystem_size_bytes
          unless node_filesystem_readonly == 1))
  - title: Heap of the Aurora schedulers
    unit: share
    lines:
      - query: topk(8, max by (machine) (jvm_memory_heap_mb_used / jvm_memory_heap_mb_max))
  - title: ZooKeeper latency
    unit: ms
    lines:
      - query: topk(8, max by (machine) (zk_avg_latency))
__cluster_monitoring_now:
  - {title: Leading Mesos master, query: master_elected == 1, label: machine}
  - {title: Leading Aurora scheduler, query: framework_registered == 1, label: machine}
  - {title: Active Mesos agents, query: sum(master_slaves_active)}
  - {title: Running tasks, query: sum(master_tasks_running)}
  - {title: Pending tasks, query: sum(task_store_PENDING)}
  - {title: Allocated memory, query: max(master_mem_percent), unit: share}
__cluster_monitoring_name: "{{ groups | aurora.cluster.cluster_name(hostvars) }}"
