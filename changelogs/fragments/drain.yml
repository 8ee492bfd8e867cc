---
breaking_changes:
  - >-
    Operations - a drain no longer moves a job away from its files. Every playbook and entry point that drains stops before any change if a role's
    local directory has files, a task of the role would move, and no job of the role is pinned to that agent. Pin the job,
    or set ``files_may_stay: true`` for the role in ``aurora_cluster_job_roles``.
  - >-
    Operations - a drain lets one-off and cron tasks finish, so that they do not repeat their work.
    It closes the agents, waits up to five minutes, and names each task that starts over.
    Set ``mesos_slave_drain_wait`` to the seconds that your tasks need, or to 0 for the former behaviour.
  - >-
    Operations - ``update_machines``, ``reconfigure``, ``secure`` and the entry point ``undrain`` stop if a service that the run has moved does not
    run again within ``mesos_slave_drain_timeout``. So a service that cannot start no longer loses one instance after another.
    To continue anyway, set ``mesos_slave_drain_overload: true``.
minor_changes:
  - >-
    ``drain`` and ``remove`` watch the moved tasks for up to 30 seconds, and name each instance that does not run. Their exit code stays the same.
bugfixes:
  - >-
    ``apt-get update`` gets ten minutes and one more try, so a refresh that hangs no longer blocks a run for ever.
