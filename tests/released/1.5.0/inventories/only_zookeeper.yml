# From docs/partial-clusters.md
---
aurora_cluster:
  children:
    zookeeper:
      hosts:
        node1: {ansible_host: 192.0.2.11}
