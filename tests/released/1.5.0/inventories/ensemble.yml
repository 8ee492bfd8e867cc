# From roles/zookeeper/README.md
---
zookeeper:
  hosts:
    zk1: {zookeeper_id: 1}
    zk2: {zookeeper_id: 2}
    zk3: {zookeeper_id: 3}
