---
# One machine with all components. life.py adds the variables that change during a life.
all:
  vars:
    aurora_cluster_name: example
    aurora_cluster_provider: local
    instances_local_cluster: lives{{ lookup('ansible.builtin.env', 'CLUSTER') }}
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2] # the image of the scenario ha
    instances_local_cgroups: v2
    instances_local_timeout: 600
    aurora_cluster_security: tls
    aurora_cluster_secrets_directory: "{{ instances_local_directory }}/secrets"
    aurora_scheduler_tls_port: 8443
    # A life has its reboots within minutes, and Aurora would delay the service as if it kept crashing.
    aurora_scheduler_options: {flapping_task_threshold: 1secs}
    cluster_balancer_routes: {"*": www-data/prod/life_web}
    cluster_monitoring_alerts_to: http://127.0.0.1:9999/hook # so that there is an Alertmanager
    zookeeper_java_options: -Xms64m -Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
    # /srv/data is a link to a disk (disks.py). The other daemons have their data in /var/lib.
    zookeeper_data_dir: /srv/data/zookeeper
    mesos_slave_work_dir: /srv/data/agent
    mesos_slave_resources: {cpus: 4, mem: 1536, disk: 400}
    cluster_balancer_health_timeout: 180
    cluster_monitoring_health_timeout: 180

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_memory: 3072M
    instances_local_cpus: 2.0
  children:
    zookeeper:
      hosts: &one
        node1: {instances_local_number: 2}
    mesos_master: {hosts: *one}
    mesos_slave: {hosts: *one}
    aurora_scheduler: {hosts: *one}
    devtools: {hosts: *one}
    cluster_balancer: {hosts: *one}
    cluster_monitoring: {hosts: *one}
