---
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: mol-roles
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    # What ZooKeeper and Mesos depend on. The scenarios default and cloudstack install it on bare machines.
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2]

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_memory: 1536M
  hosts:
    node1: {instances_local_number: 2}
    node2: {instances_local_number: 3}
    node3: {instances_local_number: 4}
