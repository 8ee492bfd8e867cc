---
# The set of machines. Its bridge and its subnet follow the name.
instances_local_cluster: aurora
instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}

# What the machines run: bookworm (Debian 12) or trixie (Debian 13). The inventory may give a host its own.
instances_local_release: bookworm
# The address of Debian's archive. Empty for the archives in this computer's apt sources, or else apt's default mirror.
instances_local_mirror: ""
# Further Debian packages that new machines have from the start.
instances_local_packages: []
# Which versions of cgroups the machines have: host for those of this computer, or v2 for version 2 alone. Empty for v2 where Mesos is clusterd,
# whose agent needs that, and host elsewhere. The inventory may give a host its own.
instances_local_cgroups: ""

# Each machine's size; the inventory may give a host its own.
instances_local_memory: 512M
instances_local_cpus: 1.0

# One package cache serves all sets of this computer. The address is put on the loopback interface.
instances_local_cache_address: 10.63.255.1
instances_local_cache_port: 3143
instances_local_cache_directory: /var/cache/aurora-cluster

# Seconds until all machines must answer ssh.
instances_local_timeout: 90
