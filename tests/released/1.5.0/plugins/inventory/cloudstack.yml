# From plugins/inventory/cloudstack.py
---
# cloudstack.yml: all running machines. Endpoint, key and secret come from CLOUDSTACK_* variables or ~/.cloudstack.ini.
plugin: aurora.cluster.cloudstack

---
# blue.cloudstack.yml: the cluster whose machines carry the tag cluster=blue, stopped members too
plugin: aurora.cluster.cloudstack
endpoint: https://cloud.example.org/client/api
region: production
tags:
  cluster: blue
states: [running, starting, stopping, stopped, migrating, restoring, shutdown, unknown]

---
# cloudstack.yml: settings that the role instances_cloudstack reads from group_vars/all.yml too
plugin: aurora.cluster.cloudstack
endpoint: "{{ instances_cloudstack_endpoint }}"
key: "{{ instances_cloudstack_key }}"
secret: "{{ instances_cloudstack_secret }}"
owner: "{{ instances_cloudstack_project | default('') }}"
tags:
  aurora_cluster: "{{ instances_cloudstack_cluster }}"

---
# Reached through forwarded ports, talking to each other over the network "backend"
plugin: aurora.cluster.cloudstack
ansible_host: [port_forward, public, default]
cluster_address: ["network:backend"]

---
# Groups and variables of one's own, and an answer that is good for ten minutes
plugin: aurora.cluster.cloudstack
projects: [none, "Data Science"]
include: "memory >= `4096` && starts_with(templatename, 'Debian')"
exclude: "contains(securitygroup[].name, 'legacy')"
hostnames: ["tag:fqdn", displayname, name]
strict: true
compose:
  ansible_user: "'debian' if cloudstack_template is match('Debian') else 'root'"
groups:
  big: cloudstack_memory_mb >= 16384
keyed_groups:
  - key: cloudstack_zone
    prefix: zone
cache: true
cache_plugin: ansible.builtin.jsonfile
cache_connection: ~/.cache/cloudstack
cache_timeout: 600
