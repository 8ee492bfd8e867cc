---
minor_changes:
  - cluster_balancer - an instance gets requests only while its job's health check passes. Its task is RUNNING only when the route's port answers
    at the announced address, and fails after ``mesos_slave_ready_timeout``. A stopped task waits for open requests, up to ``mesos_slave_finish_timeout``.
  - cluster_balancer - a route takes the keys ``timeout``, ``sticky``, ``keepalive``, ``retry`` and ``protocol`` (``grpc`` or ``tcp``). A TCP route gives a
    job a fixed port on the balancers.
  - examples/shop - a Flask application with Redis, which ``docs/jobs.md`` takes from its directory to an address. ``hello_world`` copies it to
    ``/root/examples`` on the first machine of ``devtools``. After ``make ssh``, ``aurora task run`` and ``aurora task ssh`` work.
  - clients - ``aurora update start``, ``aurora job restart``, ``aurora_job`` and the plan of ``jobs`` warn if the watch may end before the health check
    can end a broken instance. ``hello_web`` watches for 60 seconds.
bugfixes:
  - cluster_balancer - no POST is lost on an idle connection, a slow request is not repeated, and a route's ``health`` is not fooled by a redirect to
    HTTPS or by busy workers. A name's own certificate wins over a wildcard, and host names are encoded as by IDNA 2008.
  - cluster_balancer - the watcher and the executor connect to ZooKeeper again after a failure of DNS. A watcher that cannot read ZooKeeper fires the alert
    ``BalancerCannotReadZooKeeper``. Monitoring finds tasks with the executors' login, and refuses a task's metrics above 10 MB.
  - executor - the grace period of a health check lasts its whole time, an error status with the expected text is unhealthy, and a failed check names
    the request, the answer and the setting. Writing to ``/dev/stdout`` or ``/dev/stderr`` no longer erases a process's log.
