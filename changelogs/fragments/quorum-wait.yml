---
bugfixes:
  - mesos_master role - the check before a master's turn waits up to ``mesos_master_health_timeout`` for a new leader that has not read its registry.
    For such a leader, the last check of a run on the masters waits as long as that of ``site``.
    On busy machines, ``resize`` stopped with an error after 30 s, although Mesos recovers by itself after a minute.
