---
all:
  vars:
    aurora_cluster_provider: local
    aurora_cluster_security: none
    instances_local_cluster: mol-grow
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    # What ZooKeeper and Mesos depend on. The scenarios default and cloudstack install it on bare machines.
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2]
    zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1 # it does not run long enough for the optimising compiler
    hosts_block: mol-grow
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/../../.cache/packages"}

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
        one: {instances_local_number: 2, instances_local_memory: 1536M, zookeeper_id: 1}
    mesos_master:
      hosts: {one: }
    mesos_slave:
      vars:
        mesos_slave_resources: {cpus: 1, mem: 512, disk: 2048}
      hosts:
        one:
        two: {instances_local_number: 3, zookeeper_id: 2}
        three: {instances_local_number: 4, zookeeper_id: 3}
    aurora_scheduler:
      hosts: {one: }
    devtools:
      hosts: {one: }
