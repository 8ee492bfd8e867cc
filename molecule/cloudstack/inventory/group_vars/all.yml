---
aurora_cluster_provider: cloudstack
aurora_cluster_security: none
instances_cloudstack_cluster: mol-cloudstack
instances_cloudstack_endpoint: http://{{ double_address }}:8080/client/api
instances_cloudstack_key: alice-key
instances_cloudstack_secret: alice-secret
instances_cloudstack_public_key_file: "{{ double_directory }}/ssh_key.pub"
instances_cloudstack_known_hosts: "{{ double_directory }}/known_hosts"
# A network of its own behind one public address, whose firewall lets in this computer and nobody else.
instances_cloudstack_zone: advanced
instances_cloudstack_networks: [cluster]
instances_cloudstack_public_access: port_forward
instances_cloudstack_offering: Medium
instances_cloudstack_template: Debian 13
instances_local_release: trixie # what the machines behind the double run
instances_cloudstack_admin_cidrs: [127.0.0.1/32]
instances_cloudstack_machines:
  - {name: control, groups: [zookeeper, mesos_master]}
  - {name: "{{ agent_name | default('agent') }}", groups: [mesos_slave], offering: "{{ agent_offering | default('Medium') }}"}
  - {name: scheduler, groups: [aurora_scheduler, devtools]}

# The double, its state and the user's key pair. The machines behind it are a set of local ones.
double_directory: /var/lib/aurora-cluster/mol-cloudstack/double
double_set: mol-cloudstack
double_cloud: cloudstack
double_address: 127.83.67.1

aurora_cluster_packages:
  directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/.cache/packages"
