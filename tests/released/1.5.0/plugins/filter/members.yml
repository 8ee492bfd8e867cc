# From plugins/filter/members.yml
---
members: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
