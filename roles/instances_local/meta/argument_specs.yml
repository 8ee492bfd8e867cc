---
argument_specs:
  main:
    short_description: Create and start a set of machines on this computer
    description:
      - Each host of the group C(aurora_cluster) becomes a container with systemd, sshd and an address of its own.
      - A second run starts stopped machines, applies changes of the inventory, and otherwise does nothing.
    options: &options
      instances_local_cluster:
        description: The set's name. Its bridge, subnet and directory depend on the name, so several sets can exist side by side.
        type: str
        default: aurora
      instances_local_subnet:
        description:
          - The first three octets of the set's addresses, such as V(10.77.5). The default depends on the set's name.
          - A host's last octet is its variable C(instances_local_number), which has no default.
        type: str
      instances_local_directory:
        description: The directory for the set's keys, SSH files and machines. The last path component is the set's name.
        type: path
      instances_local_release:
        description: The Debian release that the machines run. Can be overridden per host.
        type: str
        choices: [bookworm, trixie]
        default: bookworm
      instances_local_mirror:
        description:
          - The HTTP or HTTPS address of a mirror of Debian's archive, for new machines. These machines then do not use the security archive.
          - By default, the Debian archives in this computer's apt sources. Without any, as on Ubuntu, apt's default mirror for Debian.
        type: str
        default: ""
      instances_local_packages:
        description:
          - Further Debian packages that all new machines have from the start, such as V(vim).
          - They are installed once, in a copy of the image. Existing machines do not get them.
        type: list
        elements: str
        default: []
      instances_local_cgroups:
        description:
          - The cgroup versions that the machines have. V(host) for the versions of this computer, V(v2) for only version 2. Can be overridden per host.
          - By default, V(v2) if C(aurora_cluster_mesos_distribution) is V(clusterd), because its agent does not start with both versions. Otherwise V(host).
        type: str
        choices: ["", host, v2]
        default: ""
      instances_local_memory:
        description: A machine's memory limit, such as V(512M) or V(2G). Can be overridden per host.
        type: str
        default: 512M
      instances_local_cpus:
        description: A machine's CPU limit, as a number of CPUs. Can be overridden per host.
        type: float
        default: 1.0
      instances_local_cache_address:
        description: The package cache's address, put on the loopback interface. It is shared by all sets.
        type: str
        default: 10.63.255.1
      instances_local_cache_port:
        description: The package cache's port.
        type: int
        default: 3143
      instances_local_cache_directory:
        description: Where downloads and images are kept. They survive the machines.
        type: path
        default: /var/cache/aurora-cluster
      instances_local_timeout:
        description: Seconds to wait until all machines are ready.
        type: int
        default: 90
  absent:
    short_description: Remove a set of machines and everything that was created for it
    description: The package cache stops with the last set. Downloads and images stay.
    options: *options
