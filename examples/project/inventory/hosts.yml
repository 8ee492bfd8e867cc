---
# The real machines. Put the settings into settings.yml, which the molecule scenario reads too.
aurora_cluster:
  vars: {ansible_user: admin, ansible_become: true}
  children:
    zookeeper: {hosts: {node1: {ansible_host: 192.0.2.11}}}
    mesos_master: {hosts: {node1: }}
    aurora_scheduler: {hosts: {node1: }}
    devtools: {hosts: {node1: }}
    cluster_balancer: {hosts: {node1: }}
    mesos_slave: {hosts: {node1: }}
