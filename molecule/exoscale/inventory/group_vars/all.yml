---
aurora_cluster_provider: exoscale
aurora_cluster_security: none
instances_exoscale_cluster: mol-exoscale
instances_exoscale_endpoint: http://{{ double_address }}:8080/ch-gva-2/v2
instances_exoscale_key: alice-key
instances_exoscale_secret: alice-secret
instances_exoscale_public_key_file: "{{ double_directory }}/ssh_key.pub"
instances_exoscale_known_hosts: "{{ double_directory }}/known_hosts"
instances_exoscale_zone: ch-gva-2
instances_exoscale_offering: standard.medium
instances_exoscale_template: Linux Debian 13 (Trixie) 64-bit
instances_local_release: trixie # what the machines behind the double run
instances_exoscale_networks: [backend]
instances_exoscale_spread: [cluster_member]
instances_exoscale_admin_cidrs: [10.0.0.0/8]
instances_exoscale_machines:
  - {name: control, groups: [zookeeper, mesos_master, aurora_scheduler, cluster_member]}
  - {name: agent, groups: [mesos_slave, devtools, cluster_member]}

# The double, its state and the user's key pair. The machines behind it are a set of local ones.
double_directory: /var/lib/aurora-cluster/mol-exoscale/double
double_set: mol-exoscale
double_cloud: exoscale
double_address: 127.69.88.1

aurora_cluster_packages:
  directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/.cache/packages"
