# From plugins/filter/zk_url.yml
---
mesos_slave_master: "{{ groups['zookeeper'] | aurora.cluster.zk_url('/mesos', hostvars) }}"
# zk://zk1:2181,zk2:2181,zk3:2181/mesos
