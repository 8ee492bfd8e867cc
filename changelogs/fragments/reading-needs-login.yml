---
breaking_changes:
  - aurora_scheduler - in a secured cluster, reading jobs needs a login, also on port 8081, so tasks and outsiders no longer see the jobs and their code.
    Only ``/health``, ``/leaderhealth``, ``/vars`` and ``/vars.json`` stay open. The next ``site`` brings this. Give your tools any login, or set
    ``aurora_scheduler_open_reading``.
  - mesos_slave - in a secured cluster, the observer at 127.0.0.1 shows tasks without a login only to root, so no task reads the output of another.
    Other local users must log in.
  - audit - fails if jobs or their output can be read without a login, or if an upstream scheduler has not loaded the guard. So it no longer passes a
    cluster that shows its jobs to everybody. Run ``site`` first.
  - zookeeper - the data directories of a secured cluster have the mode 0750, because every task on a server's machine could read the embedded scheduler's
    jobs there. If a program of yours reads them, add its user to ``zookeeper_group``.
security_fixes:
  - aurora_scheduler - ``rotate`` made the embedded scheduler's jobs readable for everybody who can reach ZooKeeper. It no longer does, and the scheduler
    hides them again at its next start.
  - executor - the files that ``Unpack`` packs are no longer on a command line, where other tasks could read them while a task started.
  - The daemons of ``make demo`` need a login, so other users of the computer can no longer run programs as you.
