---
plugin: aurora.cluster.cloudstack
endpoint: "{{ instances_cloudstack_endpoint }}"
key: "{{ instances_cloudstack_key }}"
secret: "{{ instances_cloudstack_secret }}"
owner: "{{ instances_cloudstack_project | default('') }}"
tags:
  aurora_cluster: "{{ instances_cloudstack_cluster }}"
states: [running, starting, stopping, stopped, migrating, restoring, shutdown, unknown]
ansible_host: [port_forward, public, default]
