---
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: "{{ lookup('ansible.builtin.env', 'CLUSTER') | default('mol-drain', true) }}"
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2] # the image of the scenario ha
    instances_local_timeout: 600
    hosts_block: "{{ instances_local_cluster }}"
    aurora_cluster_name: example
    aurora_cluster_security: tls
    aurora_cluster_secrets_directory: "{{ instances_local_directory }}/secrets" # destroy removes it
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/../../.cache/packages"}
    aurora_cluster_job_roles:
      shop: {uid: 2001, directories: ["agent1:/srv/shop"], files_may_stay: true}
    cluster_balancer_routes: {"*": shop/prod/hello_web}
    mesos_slave_drain_wait: 5 # the tests' dump never ends
    mesos_slave_serial: 2
    mesos_slave_resources: {cpus: 2, mem: 768, disk: 2048}
    zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1 # it does not run long enough for the optimising compiler
    # For a busy computer.
    aurora_scheduler_health_timeout: 600
    cluster_balancer_health_timeout: 600
    mesos_master_health_timeout: 600
    mesos_slave_health_timeout: 600
    zookeeper_health_timeout: 600

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_memory: 1024M
  children:
    zookeeper:
      hosts:
        core: {instances_local_number: 2, instances_local_memory: 2048M}
    mesos_master:
      hosts: {core: }
    aurora_scheduler:
      hosts: {core: }
    devtools:
      hosts: {core: }
    cluster_balancer:
      hosts: {core: }
    mesos_slave:
      hosts:
        agent1: {instances_local_number: 3}
        agent2: {instances_local_number: 4}
        agent3: {instances_local_number: 5}
        agent4: {instances_local_number: 6}
