---
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: mol-partial
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    instances_local_memory: 1024M
  hosts:
    node1: {instances_local_number: 2}
    node2: {instances_local_number: 3}
