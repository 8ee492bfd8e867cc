---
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
    TARGETS_HAVE_TLS: "{{ 'yes' if _common_tls else 'no' }}"
  directories:
    - path: /usr/local/lib/cluster-exporter
    - path: /usr/local/lib/cluster-exporter/announcements
    - path: /usr/local/lib/cluster-exporter/aurora_api
  files:
    - path: /usr/local/lib/cluster-exporter/exporter.py
      src: exporter.py
    - path: /usr/local/lib/cluster-exporter/job_metrics.py
      src: job_metrics.py
    # With which the collection's modules ask the daemons too.
    - path: /usr/local/lib/cluster-exporter/fetch.py
      src: "{{ role_path }}/../../plugins/module_utils/_look/fetch.py"
    - path: /usr/local/lib/cluster-exporter/aurora_api/replies.py
      src: "{{ role_path }}/../../plugins/module_utils/_aurora_api/replies.py"
    - path: /usr/local/lib/cluster-exporter/aurora_api/structures.py
      src: "{{ role_path }}/../../plugins/module_utils/_aurora_api/structures.py"
    - path: /usr/local/lib/cluster-exporter/aurora_api/wire.py
      src: "{{ role_path }}/../../plugins/module_utils/_aurora_api/wire.py"
    - "{{ '/usr/local/lib/cluster-exporter' | aurora.cluster._announcements_package }}"
  user_files: "{{ __cluster_monitoring_login_file }}"
  programs: "{{ __cluster_monitoring_programs }}"

__cluster_monitoring_announcing: "{{ hostvars | aurora.cluster._announcing(groups) if groups['aurora_scheduler'] | default([])
  else {'ensemble': '', 'path': '', 'login': ''} }}"
# The executors' login for ZooKeeper, if the user has set one: from mesos_slave_files, or else the file at the same path on this machine.
__cluster_monitoring_login_file: "{{ hostvars
  | aurora.cluster._login_copy(groups, __cluster_monitoring_announcing.login, '/etc/aurora-cluster/cluster-exporter-zookeeper.json') }}"
