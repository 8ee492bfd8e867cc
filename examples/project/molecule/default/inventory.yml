---
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: "{{ lookup('ansible.builtin.env', 'CLUSTER') | default('trial', true) }}"
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
aurora_cluster:
  hosts:
    # A host's variables override the project's. Use no name of a real machine, whose host_vars would apply.
    trial:
      instances_local_number: 2
      instances_local_memory: 2048M
      ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
      ansible_user: root
      ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
      mesos_slave_resources: {cpus: 1, mem: 512, disk: 2048}
      # The container has its own secrets, which go with it.
      aurora_cluster_secrets_directory: "{{ instances_local_directory }}/secrets"
      aurora_cluster_secrets_encrypted: false
  children:
    zookeeper: {hosts: {trial: }}
    mesos_master: {hosts: {trial: }}
    aurora_scheduler: {hosts: {trial: }}
    devtools: {hosts: {trial: }}
    cluster_balancer: {hosts: {trial: }}
    mesos_slave: {hosts: {trial: }}
