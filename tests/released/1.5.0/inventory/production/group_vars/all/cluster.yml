# From inventory/production/group_vars/all/cluster.yml
---
# The first part of every job key.
aurora_cluster_name: production

# A directory on the controller, outside the inventory, with the packages of Mesos and Aurora; aurora.cluster.packages makes them.
aurora_cluster_packages: {directory: "{{ inventory_dir }}/../packages"}

# Passwords for daemons and people, and encryption; docs/security.md. The first run writes them into .secrets beside this inventory: keep a copy.
aurora_cluster_security: tls

# nginx on each scheduler's machine encrypts the clients' logins, because Aurora has no TLS of its own.
aurora_scheduler_tls_port: 8443

# The upstream scheduler. Without this line you get the embedded one, which is for trials; docs/which-aurora.md.
aurora_scheduler_release: 0.25.0

# Host names, each to a job with `announce`; docs/services.md.
cluster_balancer_routes:
  shop.example.org: www-data/prod/shop

# ZooKeeper keeps all its data in memory. This suits a cluster of some hundred agents.
zookeeper_java_options: -Xms512m -Xmx512m
