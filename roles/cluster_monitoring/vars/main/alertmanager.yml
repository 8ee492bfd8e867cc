---
__cluster_monitoring_alertmanager:
  when: "{{ __cluster_monitoring_sends }}"
  unit: cluster-alertmanager.service
  description: Alertmanager for ZooKeeper, Mesos and Aurora
  user: prometheus
  group: prometheus
  exec_start: /usr/bin/prometheus-alertmanager $ALERTMANAGER_ARGS
  unit_section: {}
  service_section: "{{ __cluster_monitoring_service_section }}"
  environment_file: /etc/default/cluster-alertmanager
  environment:
    ALERTMANAGER_ARGS: "{{ __cluster_monitoring_alertmanager_flags | aurora.cluster.command_flags }}"
  directories:
    - {path: "{{ cluster_monitoring_data_dir }}", owner: prometheus, group: prometheus, mode: "0750"}
  files:
    - path: "{{ __cluster_monitoring_directory }}/alertmanager.yml"
      content: "{{ __cluster_monitoring_ways | to_nice_yaml(sort_keys=false) }}"
      group: prometheus
      mode: "0640"
      secret: true
  programs: "{{ __cluster_monitoring_programs }}"

__cluster_monitoring_alertmanager_flags:
  cluster.listen-address: ""
  config.file: "{{ __cluster_monitoring_directory }}/alertmanager.yml"
  storage.path: "{{ cluster_monitoring_data_dir }}/alertmanager"
  web.listen-address: 127.0.0.1:{{ cluster_monitoring_alertmanager_port }}

__cluster_monitoring_sends: "{{ cluster_monitoring_alerts_to | length > 0 or cluster_monitoring_receiver | length > 0 }}"
__cluster_monitoring_ways: "{{ 'cluster_monitoring_alerts_to' | aurora.cluster._read
  | aurora.cluster._alertmanager_settings(**__cluster_monitoring_delivery) }}"
__cluster_monitoring_delivery:
  sender: "{{ 'cluster_monitoring_mail_from' | aurora.cluster._read }}"
  server: "{{ 'cluster_monitoring_mail_server' | aurora.cluster._read }}"
  other: "{{ 'cluster_monitoring_receiver' | aurora.cluster._read }}"
