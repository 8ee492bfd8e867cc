---
# What all machines have, unless they say otherwise.
__instances_exoscale_shared:
  defaults:
    zone: "{{ instances_exoscale_zone }}"
    offering: "{{ instances_exoscale_offering }}"
    template: "{{ instances_exoscale_template }}"
    networks: "{{ instances_exoscale_networks }}"
    user_data: "{{ instances_exoscale_user_data }}"
  root_disk: "{{ instances_exoscale_root_disk }}"
  tags: "{{ instances_exoscale_tags }}"
  least_memory: "{{ instances_exoscale_least_memory }}"

# The wanted machines with all that the module wants to know.
__instances_exoscale_wanted: "{{ instances_exoscale_machines | aurora.cluster._cloud_machines(**__instances_exoscale_shared) }}"

# One that is lost keeps no machine from being removed.
__instances_exoscale_public_key_file: "{{ instances_exoscale_public_key_file
  if instances_exoscale_public_key_file | default('', true) | expanduser is exists else '' }}"
