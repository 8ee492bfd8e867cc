---
DOCUMENTATION:
  name: mesos_zk
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: Where the Mesos masters elect their leader
  description:
    - Returns the ZooKeeper URL at which the masters can be found. It is C(mesos_master_zk) if that is set, otherwise
      the znode C(/mesos) of the group C(zookeeper).
  positional: hostvars
  options:
    _input:
      description: The inventory's C(groups).
      type: dict
      required: true
    hostvars:
      description: The run's C(hostvars).
      type: dict
      required: true
EXAMPLES: |
  mesos_slave_master: "{{ groups | aurora.cluster.mesos_zk(hostvars) }}"
  # zk://zk1:2181,zk2:2181,zk3:2181/mesos
RETURN:
  _value:
    description: The URL.
    type: str
