---
minor_changes:
  - >-
    status - each HTTP route has its share of responses with status 500 or above in the last minute, and their median time.
    A route that fails most requests is the new symptom ``requests``. The figures are ``unknown`` until ``site`` has reloaded the balancers.
  - status - a warning names a daemon that ran out of memory in the last day, by Java's heap or by the kernel.
bugfixes:
  - >-
    mesos_master, aurora_scheduler - after ``/tmp`` was emptied, a leader that ended did not leave the election, so the others waited for its session to expire.
  - >-
    cluster_monitoring - ``CronJobFailed`` also fires for a run that the next run kills, and with ``CANCEL_NEW`` for a run that lasts over a day.
    If a job does that on purpose, silence the alert by its label ``aurora_job``. The alert no longer ends while no scheduler answers.
  - cluster_monitoring - ``RouteHasNoInstance`` names the machine if only some balancers lack instances, and then does not silence ``RouteFailsRequests``.
  - cluster_monitoring - a job's own metrics ``ALERTS`` and ``ALERTS_FOR_STATE`` get the prefix ``exported_``, because they could silence an alert.
  - cluster_balancer - a run restarts a balancer that keeps crashing. systemd refused to reload it.
  - aurora job run - a copy of a production job waits 360 seconds for an agent. It gave up before the upstream scheduler began to preempt.
  - An extension may be in capitals for packages in a directory, for files in ``~/.aurora/clusters.d``, and for a cloud's inventory file.
