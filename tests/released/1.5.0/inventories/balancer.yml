# From docs/services.md
---
aurora_cluster:
  children:
    cluster_balancer:
      hosts: {node1: }
      vars:
        cluster_balancer_routes:
          shop.example.org: www-data/prod/shop
          shop.example.org/api: {job: www-data/prod/api, port: http, health: /health}
          "*": www-data/prod/hello_web
