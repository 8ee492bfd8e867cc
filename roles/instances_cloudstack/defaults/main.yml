---
# The cluster's name in the cloud: the tag aurora_cluster of each of its machines.
instances_cloudstack_cluster: aurora

# How the cloud is reached. What is empty here is taken from CLOUDSTACK_* variables, else from cloudstack.ini.
instances_cloudstack_endpoint: ""
instances_cloudstack_key: ""
instances_cloudstack_secret: ""
instances_cloudstack_ca_file: ""
instances_cloudstack_project: ""

# The wanted machines, and what those are that do not say it themselves.
instances_cloudstack_machines: []
instances_cloudstack_zone: ""
instances_cloudstack_offering: ""
instances_cloudstack_template: ""
instances_cloudstack_root_disk: 0
instances_cloudstack_networks: []
instances_cloudstack_user_data: ""
instances_cloudstack_tags: {}

# The memory in MB that a machine needs for each group it is in.
instances_cloudstack_least_memory:
  zookeeper: 512
  mesos_master: 512
  mesos_slave: 1024
  aurora_scheduler: 1024
  devtools: 256

# Remove machines of the cluster that are no longer wanted.
instances_cloudstack_purge: false

# Who gets in: the owner of this key, from these networks. Nobody, if they are empty.
instances_cloudstack_public_key_file: ""
instances_cloudstack_key_pair: aurora-cluster-{{ instances_cloudstack_cluster }}
instances_cloudstack_security_group: aurora-cluster-{{ instances_cloudstack_cluster }}
instances_cloudstack_admin_cidrs: []
# ssh, Mesos master and agent, Aurora's scheduler and observer.
instances_cloudstack_admin_ports: ["22", "5050", "5051", "8081", "8443", "1338"]
instances_cloudstack_team_cidrs: []
# Aurora's scheduler with TLS, and the observer.
instances_cloudstack_team_ports: ["8443", "1338"]
instances_cloudstack_public_ports: []
instances_cloudstack_peer_cidrs: []

# How machines in isolated networks and VPC tiers are reached from outside: port_forward or static_nat. Nothing else needs it.
instances_cloudstack_public_access: ""
instances_cloudstack_public_address: ""
instances_cloudstack_first_port: 2201
instances_cloudstack_egress: true

# Groups whose machines are kept on different hypervisors, such as mesos_master.
instances_cloudstack_spread: []

# Host keys of the cluster's machines, as they were when the machines were new.
instances_cloudstack_known_hosts: ~/.ssh/aurora-cluster-{{ instances_cloudstack_cluster }}.known_hosts

# Seconds until all machines must run.
instances_cloudstack_timeout: 900

# The name of the cluster once more, when its machines shall be destroyed.
instances_cloudstack_confirm: ""
