---
breaking_changes:
  - >-
    Clusters with passwords - only the cluster's logins can add nodes to ZooKeeper's root node, and nobody can change its permissions.
    So nobody without a login can store data there, or lock the daemons out.
    If others already have nodes there, it stays open, and ``audit`` names them and fails.
    For Marathon, Kafka or a second cluster, set ``zookeeper_open_root: true``. An inventory without masters, and an external ZooKeeper, stay as they are.
security_fixes:
  - >-
    A job with a fixed port could take the port of a daemon that was down, and so receive the operator's login.
    Agents now hold their daemons' ports with ``aurora-ports.service``. If a task has such a port all the same, ``status`` and ``site`` name its job.
