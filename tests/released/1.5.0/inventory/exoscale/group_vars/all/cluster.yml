# From inventory/exoscale/group_vars/all/cluster.yml
---
# What backups, and the question whether something is to be lost, call the cluster. CLUSTER=blue in the environment makes it example-blue.
aurora_cluster_name: "example{{ machine_suffix }}"
# Aurora's name of it, the first part of a job key, which is the same in each set of machines: example/www-data/prod/hello
aurora_scheduler_cluster_name: example

# The packages that `make packages` builds, as in ../group_vars of the local inventory.
aurora_cluster_packages:
  directory: "{{ inventory_dir }}/../../.cache/packages"

# To give jobs an address, add cluster_balancer to the groups of a machine in cloud.yml, and name the routes; docs/services.md.
# cluster_balancer_routes: {"*": www-data/prod/hello_web}
