---
minor_changes:
  - >-
    status - each HTTP route has its share of responses with status 500 or above in the last minute, and their median time.
    A route that fails most requests is the new symptom ``requests``. The figures are ``unknown`` until ``site`` has reloaded the balancers.
bugfixes:
  - >-
    mesos_master, aurora_scheduler - after ``/tmp`` was emptied, a leader that ended did not leave the election, so the others waited for its session to expire.
