# From inventory/cloudstack/cloudstack.yml
---
# The machines of the cluster, as the cloud has them. What is to be filled in stands in group_vars/all/cloud.yml.
plugin: aurora.cluster.cloudstack
endpoint: "{{ instances_cloudstack_endpoint }}"
key: "{{ instances_cloudstack_key }}"
secret: "{{ instances_cloudstack_secret }}"
# Only this project, or else the key's own account. Other owners may have a cluster of the same name.
owner: "{{ instances_cloudstack_project | default('') }}"
tags:
  aurora_cluster: "{{ instances_cloudstack_cluster }}"
# A member that is stopped, or on its way to another host, is still a member.
states: [running, starting, stopping, stopped, migrating, restoring, shutdown, unknown]
# Machines behind forwarded ports, instances_cloudstack_public_access: port_forward, need this line as well:
# ansible_host: [port_forward, public, default]
