---
argument_specs:
  main:
    short_description: Install, configure and check Aurora's clients
    description: The entry points install, configure and health, in this order.
    options: &options
      devtools_install_method:
        description: Where the clients come from. With V(none), they are installed already.
        type: str
        choices: [package, archive, none]
        default: package
      devtools_package_name:
        description: The package name.
        type: str
        default: aurora-tools
      devtools_package_version:
        description: The package version. An asterisk matches any characters.
        type: str
        default: 0.22.0+embedded22
      devtools_package_dependencies:
        description: Packages to install with it.
        type: list
        elements: str
        default: []
      devtools_package_source:
        description: Where the package comes from. If empty, the machine's own apt sources are used. The default is C(aurora_cluster_packages).
        type: dict
        options:
          url:
            description: An apt repository.
            type: str
          suites:
            description: Its suites; C(./) for a repository without them.
            type: list
            elements: str
          components:
            description: Its components.
            type: list
            elements: str
          signed_by:
            description: Its key, as text, URL or file on the machine.
            type: str
          directory:
            description: A directory on the controller with the package and its dependencies, as C(.deb) files.
            type: path
          deb:
            description: A single package file, as a path on the controller or a URL.
            type: str
          checksum:
            description: The checksum of that file, as V(sha256:…).
            type: str
      devtools_archive_url:
        description: >-
          The tarball, as a path on the controller or a URL. The default is the archive that C(aurora.cluster.build) kept in C(aurora_cluster_builds).
        type: str
      devtools_archive_checksum:
        description: Its checksum, as V(sha256:…). The default is the checksum of the archive that C(aurora.cluster.build) kept.
        type: str
      devtools_archive_directory:
        description: Where the tarball is unpacked, without its topmost directory.
        type: path
        default: /opt/aurora-tools
      devtools_cluster_name:
        description: The cluster's name for the clients. The default is that of the schedulers, C(aurora_cluster_name) or V(example).
        type: str
      devtools_zk:
        description: >-
          The ZooKeeper hosts, comma separated. The default is the first scheduler's C(aurora_scheduler_zk_endpoints), or else derived from the
          group C(zookeeper) or C(aurora_cluster_zookeeper).
        type: str
      devtools_zk_port:
        description: Their client port. The default is the first server's.
        type: int
      devtools_scheduler_zk_path:
        description: The znode where clients find the leading scheduler. The default is the first scheduler's C(aurora_scheduler_serverset_path).
        type: str
      devtools_slave_root:
        description: The work directory of the agents. The default is the first agent's C(mesos_slave_work_dir).
        type: path
      devtools_images:
        description: >-
          How the agents run jobs that have an image. The clients write such jobs accordingly. The default is the first agent's C(mesos_slave_images).
          If it is empty, the clients send the image to the scheduler. Use that if you set the agents' flags for images yourself.
        type: str
        choices: ['', none, executor, mesos]
      devtools_clusters_file:
        description: The file where the clients find the addresses of the cluster.
        type: path
        default: /etc/aurora/clusters.json
      devtools_health_timeout:
        description: Seconds to wait until a client finds the leading scheduler.
        type: int
        default: 30
  install:
    short_description: Install Aurora's clients
    description: Installs the software according to O(devtools_install_method). Does not start anything.
    options: *options
  configure:
    short_description: Write the settings of Aurora's clients
    description: Writes C(clusters.json), where the clients find the scheduler.
    options: *options
  health:
    short_description: Wait until Aurora's clients find the leading scheduler
    description: Asks a scheduler for its jobs, as a user would.
    options: *options
  uninstall:
    short_description: Remove Aurora's clients from the machine
    description: Removes their settings. Their programs stay.
    options: *options
  look:
    short_description: Read the state of Aurora's clients, and change nothing
    description: Reads the versions and the deployed settings, and keeps them as facts for the plan.
    options: *options
