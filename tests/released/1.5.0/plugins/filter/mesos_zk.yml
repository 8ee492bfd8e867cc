# From plugins/filter/mesos_zk.yml
---
mesos_slave_master: "{{ groups | aurora.cluster.mesos_zk(hostvars) }}"
# zk://zk1:2181,zk2:2181,zk3:2181/mesos
