# From docs/services.md
---
cluster_balancer:
  children: {mesos_slave: }
  hosts:
    node1: {cluster_balancer_local: false} # it gets the requests from outside
  vars:
    cluster_balancer_local: true
    cluster_balancer_routes:
      redis: {job: shop/prod/redis, protocol: tcp, listen: 6379}
