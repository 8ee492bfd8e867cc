---
bugfixes:
  - packages, bundle, build, backup_schedule - refuse a ``--limit`` that leaves out the host on which they work. They did nothing and reported success.
  - aurora_scheduler - ``aurora_scheduler_java_home`` also applies to a start script that runs ``java`` from the ``PATH``. A script that would run 0.26 or 0.27
    on a Java on which it cannot reach ZooKeeper is refused.
