---
minor_changes:
  - cluster_monitoring role - the new alert ``RouteFailsRequests`` fires when most responses of a route have had status 500 or above for some minutes.
bugfixes:
  - status and collect playbooks - each task on a machine has the time limit ``status_timeout``, 300 s by default. A machine that exceeds it is named, and is
    asked nothing more. Before, one stalled disk made these playbooks wait for ever.
  - status, verify and site playbooks - the new symptom ``awaited_agent`` shows that the master awaits an agent whose tasks the scheduler still calls running.
    Before, such a cluster was "healthy" for ten minutes without a task, for example after a boot with less memory.
  - status playbook - says that a machine is ``cut off from`` its peers. ``cannot reach`` named the wrong direction if only incoming connections failed.
  - A run that only issues certificates of machines no longer warns that it creates secrets. It says that it adds certificates.
