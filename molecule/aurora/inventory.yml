---
all:
  vars:
    aurora_cluster_provider: local
    aurora_cluster_security: none
    instances_local_cluster: mol-aurora
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2] # the image of the scenario ha
    hosts_block: mol-aurora
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/../../.cache/packages"}
    # Where tools/molecule.sh keeps the build that AURORA names.
    aurora_cluster_builds: "{{ inventory_dir }}/../../.cache/builds/{{ instances_local_cluster }}"
    aurora_scheduler_install_method: archive
    # Three JVMs that start on one busy computer.
    aurora_scheduler_health_timeout: 600
    zookeeper_health_timeout: 600
    mesos_master_health_timeout: 600
    mesos_slave_health_timeout: 600
    cluster_balancer_health_timeout: 600
    # They do not run long enough for the optimising compiler.
    zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1
    aurora_scheduler_environment: {JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1}
    aurora_scheduler_options:
      reconciliation_initial_delay: "{{ first_reconciliation | default('1mins') }}" # upstream's default
      # SLA policies for small jobs without a quota.
      min_required_instances_for_sla_check: 2
      sla_aware_kill_non_prod: true
      host_maintenance_polling_interval: 5secs
      # As in docs/tuning.md.
      tier_config: /etc/aurora-tiers.json
      webhook_config: /etc/aurora-webhook.json
    aurora_scheduler_files:
      /etc/aurora-tiers.json:
        content: >-
          {"default": "preemptible", "tiers": {
          "preferred": {"preemptible": false, "revocable": false},
          "preemptible": {"preemptible": true, "revocable": false},
          "batch": {"preemptible": true, "revocable": false}}}
      /etc/aurora-webhook.json:
        content: '{"targetURL": "http://one:8900/", "headers": {}, "timeoutMsec": 60000, "statuses": ["RUNNING", "FAILED"]}'
    cluster_balancer_routes: {"*": www-data/prod/hello_web}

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
        one: {instances_local_number: 2, zookeeper_id: 1}
        two: {instances_local_number: 3, zookeeper_id: 2}
        three: {instances_local_number: 4, zookeeper_id: 3}
    mesos_master:
      hosts: &three
        one:
        two:
        three:
    mesos_slave:
      vars:
        mesos_slave_resources: {cpus: 2, mem: 768, disk: 2048}
      hosts: *three
    aurora_scheduler:
      hosts: *three
    cluster_balancer:
      hosts: {one: }
    devtools:
      hosts: {one: }
