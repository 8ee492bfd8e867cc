---
# The machines have the names that docs/jobs.md uses. The cluster's settings are in project/.
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: mol-shop
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2] # the image of the scenario ha
    instances_local_timeout: 600
    hosts_block: mol-shop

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
        devtools1: {instances_local_number: 2}
    mesos_master:
      hosts: {devtools1: }
    aurora_scheduler:
      hosts: {devtools1: }
    devtools:
      hosts: {devtools1: }
    cluster_balancer:
      hosts: {devtools1: }
      children: {mesos_slave: }
      vars:
        cluster_balancer_local: "{{ 'mesos_slave' in group_names }}"
        cluster_balancer_routes: {"*": www-data/prod/hello_web}
    mesos_slave:
      hosts:
        mesos-slave1: {instances_local_number: 3}
        mesos-slave2: {instances_local_number: 4}
