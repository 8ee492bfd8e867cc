---
bugfixes:
  - >-
    mesos_master role - with one of three masters down, a restart or crash of the leader left no working master until the third master returned.
    Only 1.1.0 has this fault.
  - >-
    cluster_balancer role - a changed address of a listener, such as new ``networks`` of a TCP route, closed the balancer's other ports.
    If the balancer does not answer after a reload, the role now restores the previous configuration.
