---
__instances_cloudstack_defaults:
  zone: "{{ instances_cloudstack_zone }}"
  offering: "{{ instances_cloudstack_offering }}"
  template: "{{ instances_cloudstack_template }}"
  networks: "{{ instances_cloudstack_networks }}"
  user_data: "{{ instances_cloudstack_user_data }}"

# A zone has either security groups or networks with firewalls of their own.
__instances_cloudstack_has_group: >-
  {{ instances_cloudstack_security_group | length > 0 and instances_cloudstack_public_access | length == 0 }}

__instances_cloudstack_public_access:
  method: "{{ instances_cloudstack_public_access }}"
  admin_cidrs: "{{ 'instances_cloudstack_admin_cidrs' | aurora.cluster._read }}"
  admin_ports: "{{ instances_cloudstack_admin_ports }}"
  address: "{{ instances_cloudstack_public_address | default(omit, true) }}"
  first_port: "{{ instances_cloudstack_first_port }}"
  egress: "{{ 'instances_cloudstack_egress' | aurora.cluster._read }}"

# The wanted machines with all that the module wants to know.
__instances_cloudstack_wanted: >-
  {%- set machines = [] -%}
  {%- for machine in instances_cloudstack_machines -%}
  {%-   set groups = machine.groups | default([]) -%}
  {%-   set needs = groups | map('extract', instances_cloudstack_least_memory) | select('defined') | sum -%}
  {%-   set disk = {'root_disk': instances_cloudstack_root_disk} if instances_cloudstack_root_disk else {} -%}
  {%-   set tags = instances_cloudstack_tags | combine(machine.tags | default({})) -%}
  {%-   set _ = machines.append(
          __instances_cloudstack_defaults | combine(disk, machine, {'tags': tags, 'least_memory': needs})) -%}
  {%- endfor -%}
  {{- machines -}}

# One that is lost keeps no machine from being removed.
__instances_cloudstack_public_key_file: >-
  {{ instances_cloudstack_public_key_file
     if instances_cloudstack_public_key_file | length > 0 and instances_cloudstack_public_key_file | expanduser is exists else '' }}
