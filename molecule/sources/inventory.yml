---
all:
  vars:
    aurora_cluster_provider: local
    aurora_cluster_security: none
    instances_local_cluster: mol-sources
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    hosts_block: mol-sources
    # What upstream.py makes of the packages built here, and what it says about them.
    sources: "{{ instances_local_directory }}/sources"
    sources_made: "{{ lookup('ansible.builtin.file', sources ~ '/made.json') | from_json }}"
    sources_url: http://{{ instances_local_subnet }}.1:8087
    sources_repository:
      url: "{{ sources_url }}/repository"
      signed_by: "{{ sources_url }}/repository/key.asc"

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_memory: 768M
  children:
    # Files on the controller: a tarball and a package.
    zookeeper:
      hosts:
        north:
          instances_local_number: 2
          zookeeper_install_method: archive
          zookeeper_archive_url: "{{ sources }}/{{ sources_made.zookeeper_archive.file }}"
          zookeeper_archive_checksum: "{{ sources_made.zookeeper_archive.checksum }}"
          zookeeper_package_dependencies: [default-jre-headless, liblogback-java]
    mesos_master:
      hosts:
        north:
          mesos_master_package_version: "{{ sources_made.mesosphere.version }}"
          mesos_master_package_source:
            deb: "{{ sources }}/{{ sources_made.mesosphere.file }}"
            checksum: "{{ sources_made.mesosphere.checksum }}"
    aurora_scheduler:
      hosts:
        # Files over http: a tarball and a package.
        south:
          instances_local_number: 3
          aurora_scheduler_install_method: archive
          aurora_scheduler_archive_url: "{{ sources_url }}/{{ sources_made.scheduler_archive.file }}"
          aurora_scheduler_archive_checksum: "{{ sources_made.scheduler_archive.checksum }}"
          aurora_scheduler_package_dependencies: [python3-jinja2]
          aurora_scheduler_java_home: /opt/jdk8
          aurora_scheduler_mesos_package_version: "{{ sources_made.mesosphere.version }}"
          aurora_scheduler_mesos_package_source:
            deb: "{{ sources_url }}/{{ sources_made.mesosphere.file }}"
            checksum: "{{ sources_made.mesosphere.checksum }}"
    mesos_slave:
      vars:
        mesos_slave_resources: {cpus: 1, mem: 256, disk: 1024}
        mesos_slave_executor_package_version: "{{ sources_made.executor.version }}"
      hosts:
        # clusterd from a signed repository, which has its other package too.
        east:
          instances_local_number: 4
          aurora_cluster_mesos_distribution: clusterd
          aurora_cluster_mesos_packages: "{{ sources_repository }}"
          mesos_slave_executor_package_source: "{{ sources_repository }}"
        # One directory on the controller, and no other apt source on the machine, which has only cgroup version 2.
        west:
          instances_local_number: 5
          instances_local_cgroups: v2
          mesos_slave_package_version: "{{ sources_made.mesosphere.version }}"
          mesos_slave_package_source: {directory: "{{ sources }}/directory"}
          mesos_slave_executor_package_source: {directory: "{{ sources }}/directory"}
