# From inventory/exoscale/exoscale.yml
---
# The machines of the cluster, as Exoscale has them. What is to be filled in stands in group_vars/all/cloud.yml.
plugin: aurora.cluster.exoscale
endpoint: "{{ instances_exoscale_endpoint | default('') }}"
key: "{{ instances_exoscale_key }}"
secret: "{{ instances_exoscale_secret }}"
tags:
  aurora_cluster: "{{ instances_exoscale_cluster }}"
# A member that is stopped is still a member.
states: [running, starting, stopping, stopped, migrating]
# The zones that provision and destroy search: all, unless this variable names some.
zones: "{{ instances_exoscale_zones | default([]) }}"
