# From plugins/filter/zk_endpoints.yml
---
zk_endpoints: "{{ groups['zookeeper'] | aurora.cluster.zk_endpoints(hostvars) }}"
# zk1:2181,zk2:2181,zk3:2181
