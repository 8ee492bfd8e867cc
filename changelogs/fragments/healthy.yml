---
bugfixes:
  - status, verify, site - a cluster is no longer called healthy if the master has removed Aurora's framework, if an agent lacks the executor,
    or if an agent's work directory is mounted ``noexec``.
  - status - a refusal of ``site`` is printed in its own words, and no longer replaces the advice for other faults.
  - status - the result is also shown if no machine can run a module, as with full disks.
minor_changes:
  - status - preflight's checks and the plan give the cause of a failing daemon. An unknown cause is called unknown, with the daemon's last lines and restarts.
  - status - the first lines warn of a route without a healthy instance, and of an agent on which launches keep failing.
  - cluster_monitoring - the alert ``AuroraFrameworkInactive`` asks the leading master about Aurora's framework.
