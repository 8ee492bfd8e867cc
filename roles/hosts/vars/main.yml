---
__hosts_staying: "{{ groups['aurora_cluster'] | default([]) | reject('in', hosts_leaving) }}"
__hosts_rules:
  candidates: "{{ hosts_candidates }}"
  on_missing: "{{ hosts_on_missing }}"
  domain: "{{ hosts_domain }}"
  duplicates: "{{ hosts_duplicates }}"
# Settings may name a machine that has left the inventory, until aurora.cluster.resize has changed them everywhere.
__hosts_settings: [/etc/default/*-cluster, /etc/aurora-cluster/*]
# This reads all machines. A task of each machine uses a lookup, because Jinja evaluates a named variable even in an unused branch.
__hosts_wanted: "{{ __hosts_staying | aurora.cluster.hosts_entries(hostvars, **__hosts_rules) | aurora.cluster._hosts_lines }}"
