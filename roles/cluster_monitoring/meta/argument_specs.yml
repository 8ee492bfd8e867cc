---
argument_specs:
  main:
    short_description: Install, configure, start and check Prometheus for the cluster
    description: The entry points install, configure, service and health, in this order.
    options: &options
      cluster_monitoring_install_method:
        description: Where the programs come from. With V(none), they are installed already.
        type: str
        choices: [package, none]
        default: package
      cluster_monitoring_package_name:
        description: The Prometheus package.
        type: str
        default: prometheus
      cluster_monitoring_package_version:
        description: The package version. An asterisk matches any characters.
        type: str
        default: "*"
      cluster_monitoring_package_dependencies:
        description: Packages to install with it.
        type: list
        elements: str
        default: [prometheus-alertmanager, prometheus-node-exporter, python3-prometheus-client]
      cluster_monitoring_package_source:
        description: Where the packages come from. If empty, the machine's own apt sources are used.
        type: dict
        default: {}
        options:
          url:
            description: An apt repository.
            type: str
          suites:
            description: Its suites; C(./) for a repository without them.
            type: list
            elements: str
          components:
            description: Its components.
            type: list
            elements: str
          signed_by:
            description: Its key, as text, URL or file on the machine.
            type: str
          directory:
            description: A directory on the controller with the package and its dependencies, as C(.deb) files.
            type: path
          deb:
            description: A single package file, as a path on the controller or a URL.
            type: str
          checksum:
            description: The checksum of that file, as V(sha256:…).
            type: str
      cluster_monitoring_alerts_to:
        description: >-
          Where alerts go: email addresses, a URL that accepts Alertmanager webhooks, or a list of both. If it is empty, alerts are only shown on
          Prometheus' pages.
        type: raw
        default: ""
      cluster_monitoring_mail_server:
        description: The mail server for alerts, as C(HOST:PORT).
        type: str
        default: localhost:25
      cluster_monitoring_mail_from:
        description: The sender address of alert emails. The default is C(prometheus) at the machine's name.
        type: str
      cluster_monitoring_receiver:
        description: Any other receiver of alerts, in the format of Alertmanager's C(receivers), for example with C(slack_configs).
        type: dict
        default: {}
      cluster_monitoring_test_alert:
        description: Whether the playbook C(monitoring) sends a test alert. The run fails if the alert is not delivered.
        type: bool
        default: false
      cluster_monitoring_port:
        description: The port of Prometheus, with the page of graphs.
        type: int
        default: 9090
      cluster_monitoring_exporter_port:
        description: The port where the exporter serves the daemons' metrics to Prometheus, only on the machine itself.
        type: int
        default: 9106
      cluster_monitoring_alertmanager_port:
        description: The port of Alertmanager, only on the machine itself.
        type: int
        default: 9093
      cluster_monitoring_machine_port:
        description: The port of each machine's node exporter. A node exporter that already listens there is used.
        type: int
        default: 9100
      cluster_monitoring_data_dir:
        description: The directory where Prometheus keeps its data.
        type: path
        default: /var/lib/prometheus/cluster
      cluster_monitoring_retention:
        description: How long Prometheus keeps its data, as in C(15d).
        type: str
        default: 15d
      cluster_monitoring_interval:
        description: How often Prometheus queries each daemon, as in C(15s).
        type: str
        default: 15s
      cluster_monitoring_health_timeout:
        description: Seconds to wait for the services, and for the delivery of a test alert.
        type: int
        default: 60
  install:
    short_description: Install Prometheus and Alertmanager
    description: Installs the software according to O(cluster_monitoring_install_method). Does not start anything.
    options: *options
  configure:
    short_description: Write the settings and units of the monitoring services
    description: Writes the targets, the alerts, the page of graphs and the units.
    options: *options
  service:
    short_description: Start the monitoring services, or restart them with new settings
    description: Restarts only daemons that run with old settings.
    options: *options
  health:
    short_description: Wait until the monitoring services are ready
    description: Checks each unit, and queries Prometheus.
    options: *options
  restart:
    short_description: Restart the monitoring services with their current settings and programs
    description: The playbook C(update_machines) uses it after updates.
    options: *options
  machine:
    short_description: Expose a machine's metrics to Prometheus
    description: Installs and starts C(prometheus-node-exporter), unless the machine already has a node exporter.
    options: *options
  uninstall:
    short_description: Remove monitoring from the machine
    description: Stops the units and removes their settings. Prometheus and its data stay.
    options: *options
  look:
    short_description: Read the state of the monitoring services, and change nothing
    description: Reads the versions and the deployed settings, and keeps them as facts for the plan.
    options: *options
