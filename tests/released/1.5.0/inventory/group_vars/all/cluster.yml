# From inventory/group_vars/all/cluster.yml
---
# What the sample inventories share. Everything here can be set for a group or a host as well.

# What backups, and the question whether something is to be lost, call the cluster. CLUSTER=blue in the environment makes it example-blue.
aurora_cluster_name: "example{{ '' if instances_local_cluster == 'aurora' else '-' ~ instances_local_cluster }}"
# Aurora's name of it, the first part of a job key, which is the same in each set of machines: example/www-data/prod/hello
aurora_scheduler_cluster_name: example

# The packages that `make packages` builds. Point these at packages of your own to deploy upstream's Mesos and Aurora;
# the README of each role shows how.
aurora_cluster_packages:
  directory: "{{ inventory_dir }}/../.cache/packages"
