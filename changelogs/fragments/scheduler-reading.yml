---
breaking_changes:
  - >-
    Declared job roles - a login no longer gets the executor data or the events' messages of jobs that it may not deploy, so teams cannot read
    each other's command lines and packed files. The upstream scheduler also refuses it ``/structdump`` and ``/state``.
    Give a dashboard's login the permission ``thrift.AuroraSchedulerManager:getTasksStatus``, as ``docs/security.md`` shows.
    A login that may only restart jobs needs it too, because ``job restart`` takes the time to watch from the health check.
    The first declared role restarts the schedulers, one after another.
  - >-
    Clusters with passwords - with the scheduler's proxy, a browser at port 8081 gets a link to port 8443, and is no longer asked for a password without TLS.
    Update your bookmarks. Let a proxy of your own in front of port 8081 set ``X-Forwarded-Proto``.
  - >-
    Scheduler, upstream - without a login, ``/vars`` and ``/vars.json`` no longer show its environment, or Java's properties and options,
    which may contain passwords. ``audit`` checks that. A tool that reads these values must send a login.
  - >-
    Scheduler, embedded - ``/apibeta`` has the permissions of ``/api``, so it is no way around them.
    With ``aurora_scheduler_open_reading``, it now refuses a wrong password for reading too. Correct the password, or send none.
