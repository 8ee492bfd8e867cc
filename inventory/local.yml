---
# Six machines on this computer, with the numbers the Aurora project's Vagrant boxes had in 2014.
# CLUSTER=name in the environment names another set of machines beside the usual one.
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: "{{ lookup('ansible.builtin.env', 'CLUSTER') | default('aurora', true) }}"
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    # Which scheduler `make up AURORA=…` has chosen, until `make down`.
    aurora_cluster_builds: "{{ ansible_config_file | default('', true) | dirname }}/.cache/builds/{{ instances_local_cluster }}"
    hosts_block: "{{ instances_local_cluster }}"
    # The names belong to one set of machines only: to the usual one.
    hosts_manage_controller: "{{ instances_local_cluster == 'aurora' }}"

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=60s # Ansible's default without -C, which pays only on a slow line
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
    instances_local_cpus: 1.0
    # Each set has its own secrets, which go with its machines. A set that an earlier release made keeps those beside this file.
    aurora_cluster_secrets_directory: "{{ inventory_dir ~ '/.secrets' if (instances_local_directory ~ '/machines') is ansible.builtin.exists
      and (instances_local_directory ~ '/secrets') is not ansible.builtin.exists else instances_local_directory ~ '/secrets' }}"
    # Where links on pages lead. This computer knows only the names of the usual set. A set that an earlier release made keeps its names.
    mesos_master_hostname: &reached_at "{{ ansible_host if instances_local_cluster != 'aurora'
      and (instances_local_directory ~ '/named-by-address') is ansible.builtin.exists else inventory_hostname }}"
    mesos_slave_hostname: *reached_at
    aurora_scheduler_hostname: *reached_at
  children:
    zookeeper:
      hosts:
        zookeeper1:
          instances_local_number: 2
          instances_local_memory: 768M
    mesos_master:
      hosts:
        mesos-master:
          instances_local_number: 3
          instances_local_memory: 512M
    mesos_slave:
      vars:
        # An agent takes the whole computer for its own otherwise.
        mesos_slave_resources: {cpus: 1, mem: 768, disk: 4096}
      hosts:
        mesos-slave1:
          instances_local_number: 4
          instances_local_memory: 1024M
        mesos-slave2:
          instances_local_number: 5
          instances_local_memory: 1024M
    aurora_scheduler:
      vars:
        # The upstream scheduler, for example 0.25.0. Without a release you get the embedded one, for trials.
        aurora_scheduler_release: "{{ (aurora_cluster_builds | aurora.cluster.builds)['aurora-scheduler'].release | default('') }}"
        aurora_scheduler_install_method: "{{ 'archive' if (aurora_cluster_builds | aurora.cluster.builds)['aurora-scheduler'].file is defined
          else 'package' }}"
      hosts:
        aurora-scheduler:
          instances_local_number: 6
          instances_local_memory: 1024M
    devtools:
      vars:
        devtools_package_dependencies: [less, nano]
      hosts:
        devtools1:
          instances_local_number: 7
          instances_local_memory: 512M
    cluster_balancer:
      vars:
        # A host name, or "*" for all others, to a job with `announce`; docs/services.md.
        cluster_balancer_routes:
          "*": www-data/prod/hello_web
        cluster_balancer_local: "{{ 'mesos_slave' in group_names }}"
      hosts: {devtools1: }
      # With the next line, each agent serves the TCP routes to its own tasks.
      # children: {mesos_slave: }
