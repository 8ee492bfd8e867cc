---
minor_changes:
  - playbooks - ``site`` and the playbooks of the components apply their roles with ``roles:``, through the same rollout as your own plays.
  - playbooks - ``aurora_cluster_pause_between_members`` also applies after a changed load balancer or monitoring machine, as it did in your own plays.
    Ctrl-C no longer offers to skip the pause.
  - roles - a member that fails in your own play is reported as in ``site``, with the way to roll back.
    Deployed load balancers change one at a time there too, even if they are not healthy.
bugfixes:
  - mesos_slave - in your own play, the role planned a change of only the routes or the stop delay, wrote nothing, and succeeded. Run such a play once more.
  - playbooks - a run went on to the next component if the last member of a rolling restart became unreachable.
