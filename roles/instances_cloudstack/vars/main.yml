---
# What all machines have, unless they say otherwise.
__instances_cloudstack_shared:
  defaults:
    zone: "{{ instances_cloudstack_zone }}"
    offering: "{{ instances_cloudstack_offering }}"
    template: "{{ instances_cloudstack_template }}"
    networks: "{{ instances_cloudstack_networks }}"
    user_data: "{{ instances_cloudstack_user_data }}"
  root_disk: "{{ instances_cloudstack_root_disk }}"
  tags: "{{ instances_cloudstack_tags }}"
  least_memory: "{{ instances_cloudstack_least_memory }}"

# A zone has either security groups or networks with firewalls of their own.
__instances_cloudstack_has_group: >-
  {{ instances_cloudstack_security_group | length > 0 and instances_cloudstack_public_access | length == 0 }}

__instances_cloudstack_public_access:
  method: "{{ instances_cloudstack_public_access }}"
  admin_cidrs: "{{ 'instances_cloudstack_admin_cidrs' | aurora.cluster._read }}"
  admin_ports: "{{ instances_cloudstack_admin_ports }}"
  peer_cidrs: "{{ 'instances_cloudstack_peer_cidrs' | aurora.cluster._read }}"
  rules:
    - cidrs: "{{ 'instances_cloudstack_team_cidrs' | aurora.cluster._read }}"
      ports: "{{ instances_cloudstack_team_ports }}"
    - cidrs: [0.0.0.0/0]
      ports: "{{ instances_cloudstack_public_ports }}"
      group: cluster_balancer
  address: "{{ instances_cloudstack_public_address | default(omit, true) }}"
  first_port: "{{ instances_cloudstack_first_port }}"
  egress: "{{ 'instances_cloudstack_egress' | aurora.cluster._read }}"

# Each kind of access: its name in a message, the variables that have no effect with it, and the remedy.
__instances_cloudstack_kinds:
  security_group:
    name: with a security group
    unused: [public_address, first_port, egress]
    remedy: For an isolated network or a VPC tier, set instances_cloudstack_public_access.
  port_forward:
    name: with port_forward, where the machines share one address
    unused: [admin_ports, team_cidrs, security_group]
    remedy: To open ports on each machine, set instances_cloudstack_public_access to static_nat.
  static_nat:
    name: with static_nat
    unused: [first_port, security_group]
    remedy: ""
  none:
    name: without a security group and without public access
    unused: [admin_cidrs, admin_ports, team_cidrs, public_ports, peer_cidrs, public_address, first_port, egress]
    remedy: To have the cloud filter traffic, set instances_cloudstack_security_group or instances_cloudstack_public_access.
__instances_cloudstack_kind: >-
  {{ __instances_cloudstack_kinds[instances_cloudstack_public_access or ('security_group' if __instances_cloudstack_has_group else 'none')] }}

# Whether each of those variables asks for more than its default does.
__instances_cloudstack_asked:
  admin_cidrs: "{{ 'instances_cloudstack_admin_cidrs' | aurora.cluster._read | length > 0 }}"
  admin_ports: >-
    {{ 'instances_cloudstack_admin_ports' | aurora.cluster._read | map('string') | difference(['22', '5050', '5051', '8081', '8443', '1338']) | length > 0 }}
  team_cidrs: "{{ 'instances_cloudstack_team_cidrs' | aurora.cluster._read | length > 0 }}"
  public_ports: "{{ 'instances_cloudstack_public_ports' | aurora.cluster._read | length > 0 }}"
  peer_cidrs: "{{ 'instances_cloudstack_peer_cidrs' | aurora.cluster._read | length > 0 }}"
  security_group: "{{ instances_cloudstack_security_group not in ['', 'aurora-cluster-' ~ instances_cloudstack_cluster] }}"
  public_address: "{{ instances_cloudstack_public_address | length > 0 }}"
  first_port: "{{ 'instances_cloudstack_first_port' | aurora.cluster._read != 2201 }}"
  egress: "{{ not 'instances_cloudstack_egress' | aurora.cluster._read }}"

# The wanted machines with all that the module wants to know.
__instances_cloudstack_wanted: "{{ instances_cloudstack_machines | aurora.cluster._cloud_machines(**__instances_cloudstack_shared) }}"

# One that is lost keeps no machine from being removed.
__instances_cloudstack_public_key_file: "{{ instances_cloudstack_public_key_file
  if instances_cloudstack_public_key_file | default('', true) | expanduser is exists else '' }}"
