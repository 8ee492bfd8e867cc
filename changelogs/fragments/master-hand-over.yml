---
minor_changes:
  - A Mesos master that stops or crashes leaves the leader election immediately.
    The other masters no longer wait 10 to 15 seconds for its ZooKeeper session to expire.
