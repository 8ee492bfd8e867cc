---
# The cluster's name at Exoscale: the label aurora_cluster of each of its machines.
instances_exoscale_cluster: aurora

# How Exoscale is reached. What is empty here is taken from EXOSCALE_API_* variables.
instances_exoscale_endpoint: ""
instances_exoscale_key: ""
instances_exoscale_secret: ""

# The zones in which machines of the cluster are looked for; all, if none are named.
instances_exoscale_zones: []

# The wanted machines, and what those are that do not say it themselves.
instances_exoscale_machines: []
instances_exoscale_zone: ""
instances_exoscale_offering: ""
instances_exoscale_template: ""
instances_exoscale_root_disk: 0
instances_exoscale_networks: []
instances_exoscale_user_data: ""
instances_exoscale_tags: {}

# The memory in MB that a machine needs for each group it is in.
instances_exoscale_least_memory:
  zookeeper: 512
  mesos_master: 512
  mesos_slave: 1024
  aurora_scheduler: 1024
  devtools: 256

# Remove machines of the cluster that are no longer wanted.
instances_exoscale_purge: false

# Who gets in: the owner of this key, from these networks. Nobody, if they are empty.
instances_exoscale_public_key_file: ""
instances_exoscale_key_pair: aurora-cluster-{{ instances_exoscale_cluster }}
instances_exoscale_security_group: aurora-cluster-{{ instances_exoscale_cluster }}
instances_exoscale_admin_cidrs: []
# ssh, Mesos master and agent, Aurora's scheduler and observer.
instances_exoscale_admin_ports: ["22", "5050", "5051", "8081", "8443", "1338"]
instances_exoscale_team_cidrs: []
# Aurora's scheduler with TLS, and the observer.
instances_exoscale_team_ports: ["8443", "1338"]
instances_exoscale_public_ports: []
instances_exoscale_peer_cidrs: []

# Groups whose machines are kept on different hypervisors, where they have more than one.
instances_exoscale_spread: [zookeeper, mesos_master, aurora_scheduler]

# Host keys of the cluster's machines, as they were when the machines were new.
instances_exoscale_known_hosts: ~/.ssh/aurora-cluster-{{ instances_exoscale_cluster }}.known_hosts

# Seconds until all machines must run.
instances_exoscale_timeout: 900

# The name of the cluster once more, when its machines shall be destroyed.
instances_exoscale_confirm: ""
