---
bugfixes:
  - executor - one silent ZooKeeper server no longer fails tasks that start.
  - executor - a running task announces itself again within seconds when ZooKeeper is restored to older data.
  - executor - output no longer ends a task. The executor drops the oldest logs before they exceed ``disk``, and ``aurora task logs`` says so.
  - executor - a route to a port that the job lacks no longer ends a task that serves another route.
  - executor - a job gets its whole ``finalization_wait`` again, and the last output of a Node.js program arrives.
  - executor - a health check that fails after a redirect to HTTPS is repeated with the balancer's ``X-Forwarded-Proto``.
  - aurora_scheduler - ``thermos_executor_flags`` is merged with the default flags by name.
  - clients - control characters in the message of a task no longer reach the terminal.
  - aurora-admin query - takes an empty role or job name for all again.
  - executor - in ``server | tee``, a stop no longer ends ``tee`` before the server has shut down.
  - executor - a health check with a wrong status no longer waits for a slow body, and a shell check that times out leaves no processes.
minor_changes:
  - executor - a task's status names the processes that had to be killed, and the files that exceeded its ``disk``.
  - executor - with ``Logger(mode="plain")``, a job or a single process writes to plain files.
  - cluster_balancer - the key ``standby`` of a route lets instances keep their port closed.
  - executor - ``Unpack(URL, sha256=..., login=...)`` in a job file downloads and unpacks an archive, and each agent keeps a copy.
  - aurora task logs - reads instances side by side, with one connection for each.
  - embedded scheduler - the front page is faster with many quotas.
