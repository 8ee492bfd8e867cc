---
breaking_changes:
  - >-
    Declared job roles - if roles have logins, ``site`` and ``plan`` refuse an agent on the machine of a master or a scheduler, because a team's task
    there could run programs as root on every agent. Other playbooks warn. Run ``remove`` for that agent and take it out of the group ``mesos_slave``,
    or set ``aurora_cluster_colocated_agents: true``. A cluster of one machine needs that variable.
