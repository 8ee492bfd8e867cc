---
# Debian's packages, or with none what is installed already.
cluster_monitoring_install_method: package
cluster_monitoring_package_name: prometheus
cluster_monitoring_package_version: "*"
cluster_monitoring_package_dependencies: [prometheus-alertmanager, prometheus-node-exporter, python3-prometheus-client]
cluster_monitoring_package_source: {}

# Where alerts go: a mail address, a URL that takes Alertmanager's webhooks, or a list of them. Empty for the page of alerts only.
cluster_monitoring_alerts_to: ""
cluster_monitoring_mail_server: localhost:25
cluster_monitoring_mail_from: "prometheus@{{ inventory_hostname }}"
# Any other receiver, as in Alertmanager's configuration, for example {slack_configs: […]}.
cluster_monitoring_receiver: {}
cluster_monitoring_test_alert: false

cluster_monitoring_port: 9090
cluster_monitoring_exporter_port: 9106
cluster_monitoring_alertmanager_port: 9093
cluster_monitoring_machine_port: 9100

cluster_monitoring_data_dir: /var/lib/prometheus/cluster
cluster_monitoring_retention: 15d
cluster_monitoring_interval: 15s

# Seconds until the services must be ready, and a test alert must be delivered.
cluster_monitoring_health_timeout: 60
