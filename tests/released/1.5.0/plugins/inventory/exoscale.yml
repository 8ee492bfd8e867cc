# From plugins/inventory/exoscale.py
---
# exoscale.yml: all running machines of all zones. Key and secret come from EXOSCALE_API_KEY and EXOSCALE_API_SECRET.
plugin: aurora.cluster.exoscale

---
# blue.exoscale.yml: the cluster whose machines carry the label aurora_cluster=blue, stopped members too, at two requests fewer
plugin: aurora.cluster.exoscale
zones: [ch-gva-2]
tags:
  aurora_cluster: blue
states: [running, starting, stopping, stopped, migrating]

---
# exoscale.yml: settings that the role instances_exoscale reads from group_vars/all too
plugin: aurora.cluster.exoscale
key: "{{ instances_exoscale_key }}"
secret: "{{ instances_exoscale_secret }}"
tags:
  aurora_cluster: "{{ instances_exoscale_cluster }}"

---
# Talking to each other over the private network "backend"; variables and groups of one's own
plugin: aurora.cluster.exoscale
cluster_address: ["network:backend"]
exclude: "manager.type == 'instance-pool'"
compose:
  ansible_user: "'ops'"
keyed_groups:
  - key: exoscale_zone
    prefix: zone
