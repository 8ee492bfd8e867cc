---
# One machine on this computer for all components, to work on a role: CONTRIBUTING.md.
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: one
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    hosts_block: "{{ instances_local_cluster }}"

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: root
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=60s # Ansible's default without -C, which pays only on a slow line
    ansible_python_interpreter: /usr/bin/python3
    mesos_slave_resources: {cpus: 1, mem: 512, disk: 2048}
    # Each set has its own secrets, which go with its machines. A set that an earlier release made keeps those beside this file.
    aurora_cluster_secrets_directory: "{{ inventory_dir ~ '/.secrets' if (instances_local_directory ~ '/machines') is ansible.builtin.exists
      and (instances_local_directory ~ '/secrets') is not ansible.builtin.exists else instances_local_directory ~ '/secrets' }}"
    # Where links on pages lead. This computer does not know the machine's name. A machine that an earlier release made keeps its name.
    mesos_master_hostname: &reached_at "{{ ansible_host if (instances_local_directory ~ '/named-by-address') is ansible.builtin.exists
      else inventory_hostname }}"
    mesos_slave_hostname: *reached_at
    aurora_scheduler_hostname: *reached_at
  children:
    zookeeper:
      hosts:
        one: {instances_local_number: 2, instances_local_memory: 2048M}
    mesos_master:
      hosts: {one: }
    mesos_slave:
      hosts: {one: }
    aurora_scheduler:
      hosts: {one: }
    devtools:
      hosts: {one: }
