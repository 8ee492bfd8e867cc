# From docs/own-playbooks.md
---
all:
  vars:
    aurora_cluster_security: tls
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/packages"}
nodes:
  hosts:
    node1: {ansible_host: 192.0.2.11, zookeeper_id: 1}
    node2: {ansible_host: 192.0.2.12, zookeeper_id: 2}
    node3: {ansible_host: 192.0.2.13, zookeeper_id: 3}
aurora_cluster:
  children:
    zookeeper: {children: {nodes: }}
    mesos_master: {children: {nodes: }}
    mesos_slave: {children: {nodes: }}
    aurora_scheduler: {children: {nodes: }}
    devtools: {children: {nodes: }}
