# From plugins/filter/cluster_members.yml
---
members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
