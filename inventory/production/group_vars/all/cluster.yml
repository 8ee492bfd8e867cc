---
# The first part of every job key.
aurora_cluster_name: production

# A directory on the controller, outside the inventory, with the packages of Mesos and Aurora; aurora.cluster.packages makes them.
aurora_cluster_packages: {directory: "{{ inventory_dir }}/../packages"}

# The first run writes passwords and certificates into .secrets beside this inventory: keep a copy; docs/security.md.

# The upstream scheduler. Without this line you get the embedded one, which is for trials; docs/which-aurora.md.
aurora_scheduler_release: 0.25.0

# Host names, each to a job with `announce`; docs/services.md.
cluster_balancer_routes:
  shop.example.org: www-data/prod/shop

# ZooKeeper keeps all its data in memory. This suits a cluster of some hundred agents.
zookeeper_java_options: -Xms512m -Xmx512m
