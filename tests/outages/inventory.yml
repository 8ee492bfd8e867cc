---
# The machines of the scenario ha, with TLS, monitoring and a route.
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: outages{{ lookup('ansible.builtin.env', 'CLUSTER') }}
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2] # the image of the scenario ha
    instances_local_timeout: 600
    hosts_block: outages
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/../../.cache/packages"}
    aurora_cluster_security: tls
    aurora_cluster_secrets_directory: "{{ instances_local_directory }}/secrets"
    cluster_balancer_routes: {"*": www-data/prod/outage_web}
    cluster_balancer_access_log: false
    cluster_monitoring_interval: 30s
    zookeeper_java_options: -Xms64m -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    # All state is on a small disk of the test's own (machines.py).
    zookeeper_data_dir: /srv/disk/zookeeper
    mesos_master_work_dir: /srv/disk/master
    mesos_slave_work_dir: /srv/disk/agent
    aurora_scheduler_log_file_path: /srv/disk/scheduler/db
    aurora_scheduler_backup_dir: /srv/disk/scheduler/backups
    cluster_balancer_health_timeout: 180
    cluster_monitoring_health_timeout: 180
    mesos_slave_drain_timeout: 240

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_memory: 2048M
  children:
    zookeeper:
      hosts:
        node1: {instances_local_number: 2, zookeeper_id: 1}
        node2: {instances_local_number: 3, zookeeper_id: 2}
        node3: {instances_local_number: 4, zookeeper_id: 3}
    mesos_master:
      hosts: &three
        node1:
        node2:
        node3:
    mesos_slave:
      vars:
        mesos_slave_resources: {cpus: 4, mem: 1536, disk: 400}
      hosts: *three
    aurora_scheduler:
      hosts: *three
    devtools:
      hosts: *three
    # Two of each, so that one is left when a machine fails.
    cluster_balancer:
      hosts:
        node1:
        node2:
    cluster_monitoring:
      hosts:
        node2:
        node3:
