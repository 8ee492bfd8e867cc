# From README.md
# yamllint disable rule:commas
---
all:
  vars:
    aurora_cluster_name: example
    aurora_cluster_security: tls
    aurora_scheduler_tls_port: 8443 # encrypts the clients' logins
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/packages"}
aurora_cluster:
  vars: {ansible_user: admin, ansible_become: true, aurora_scheduler_release: 0.25.0}
  children:
    zookeeper: {hosts: {node1: {ansible_host: 192.0.2.11}}}
    mesos_master: {hosts: {node1: }}
    aurora_scheduler: {hosts: {node1: }}
    devtools: {hosts: {node1: }}
    cluster_balancer: {hosts: {node1: }, vars: {cluster_balancer_routes: {"*": www-data/prod/hello_web}}}
    mesos_slave: {hosts: {node1: , node2: {ansible_host: 192.0.2.12}}}
