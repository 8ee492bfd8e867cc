---
DOCUMENTATION:
  name: zk_url
  author: The aurora.cluster authors
  version_added: 0.1.0
  short_description: The zk:// URL of a znode in a ZooKeeper ensemble
  description:
    - Turns the members of an inventory group into the URL that C(--zk) and C(--master) of Mesos and Aurora expect.
  positional: path, hostvars, port
  options:
    _input:
      description: Names of the ensemble's members, usually C(groups['zookeeper']).
      type: list
      elements: str
      required: true
    path:
      description: The znode, with a leading slash and no trailing slash.
      type: str
      required: true
    hostvars:
      description:
        - The run's C(hostvars), which have each member's C(zookeeper_client_port).
        - Without it, the members keep the order of O(_input) and all have O(port), which may then be given in place of O(hostvars).
      type: dict
    port:
      description: The client port of every member, if O(hostvars) is not given.
      type: int
      default: 2181
EXAMPLES: |
  mesos_slave_master: "{{ groups['zookeeper'] | aurora.cluster.zk_url('/mesos', hostvars) }}"
  # zk://zk1:2181,zk2:2181,zk3:2181/mesos
RETURN:
  _value:
    description: The URL.
    type: str
