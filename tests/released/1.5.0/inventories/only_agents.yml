# From docs/partial-clusters.md
---
aurora_cluster:
  children:
    mesos_slave:
      vars:
        mesos_slave_master: "zk://192.0.2.11:2181/mesos"
      hosts:
        node1: {ansible_host: 192.0.2.11}
