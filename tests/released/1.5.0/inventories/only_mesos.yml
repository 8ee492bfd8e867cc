# From docs/partial-clusters.md
---
aurora_cluster:
  vars:
    aurora_cluster_zookeeper: "192.0.2.11:2181"  # several: zk1:2181,zk2:2181,zk3:2181
  children:
    mesos_master:
      hosts:
        node2: {ansible_host: 192.0.2.12}
    mesos_slave:
      hosts:
        node2:
