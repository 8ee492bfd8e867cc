---
aurora_cluster_name: example
aurora_cluster_security: tls
aurora_cluster_logins: {ann: "{{ lookup('aurora.cluster.password', 'ann') }}"}
aurora_cluster_packages: {directory: "{{ inventory_dir }}/packages"}
aurora_cluster_builds: "{{ inventory_dir }}/builds"
aurora_scheduler_install_method: archive
aurora_scheduler_tls_port: 8443
mesos_slave_resources: {cpus: 4, mem: 1800, disk: 4096}

# For a busy computer.
aurora_scheduler_health_timeout: 600
cluster_balancer_health_timeout: 600
mesos_master_health_timeout: 600
mesos_slave_health_timeout: 600
zookeeper_health_timeout: 600
# They do not run long enough for the optimising compiler.
aurora_scheduler_environment: {JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1}
zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1
