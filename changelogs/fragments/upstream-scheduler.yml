---
bugfixes:
  - aurora_scheduler - a stopped scheduler is ``inactive``, not ``failed``, so systemd no longer reports its machine as ``degraded``. A removed daemon leaves no
    failed unit behind.
  - aurora_scheduler - the download of a release no longer sends a login from ``~/.netrc`` to GitHub, or to a server that a mirror redirects to. Downloads on
    machines do not forward it after a redirect either.
  - aurora_scheduler - the checksum file of a release may have comments, several lines, the checksum alone, or the format of OpenSSL 3.
  - aurora_scheduler - releases 0.26 and 0.27 of the upstream scheduler run on Debian's Java. Their ZooKeeper client never connected on Java 14 or later.
minor_changes:
  - Drains wait for the SLA policies of jobs with the upstream scheduler, and the plan names these jobs. After ``mesos_slave_drain_timeout``, a drain continues
    with a warning, or stops if ``mesos_slave_drain_strict_sla`` is set. Drains take these variables from the drained agents.
  - aurora_scheduler - releases come from the repository ``aurora-scheduler/scheduler``, or from its former name if it has no such file.
  - preflight - checks ``aurora_scheduler_options`` against the flags of the upstream scheduler's release, up to 0.27.
