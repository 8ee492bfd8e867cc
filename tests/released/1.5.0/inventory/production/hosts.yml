# From inventory/production/hosts.yml
---
# Three machines that decide, two or more that work. Copy this directory, then put in your names and addresses.
aurora_cluster:
  children:
    zookeeper:
      hosts:
        # A number belongs to its member for good: give a machine that replaces another one a new number.
        control1: {ansible_host: 192.0.2.11, zookeeper_id: 1}
        control2: {ansible_host: 192.0.2.12, zookeeper_id: 2}
        control3: {ansible_host: 192.0.2.13, zookeeper_id: 3}
    mesos_master:
      hosts:
        control1:
        control2:
        control3:
    aurora_scheduler:
      hosts:
        control1:
        control2:
        control3:
    mesos_slave:
      hosts:
        worker1: {ansible_host: 192.0.2.21}
        worker2: {ansible_host: 192.0.2.22}
    devtools:
      hosts: {control1: }
    # Let the names of your routes point at these machines.
    cluster_balancer:
      hosts:
        control2:
        control3:
