---
minor_changes:
  - status - name one cause for each machine, from that machine's own answer, with the daemon's last error and the command that mends it.
  - site - restart a daemon that hangs. A member that is silent or still votes restarts alone, before the healthy members.
  - cluster_monitoring - add the alerts ``MasterHasNoRegistry``, ``CertificateHasExpired`` and ``DiskIsReadOnly``.
  - backup, drain, restart, site - a run that an outage stops names the machine and the cause.
bugfixes:
  - drain - fail if tasks still run on a reachable machine whose agent is not registered. The run reported success.
  - cluster_monitoring - a ZooKeeper server that drops packets no longer hides new tasks from Prometheus.
  - site - renew expired certificates, and keep the tasks. The run took a ZooKeeper server out of its ensemble, and failed.
  - site - set ZooKeeper's ACLs in every run. After an interrupted first run, no service could announce itself.
  - status - an elected Mesos master without its registry is no longer healthy, and ``NoMesosLeader`` fires.
  - instances_local - on a busy computer, each machine gets the share of one process. All machines together got that share.
  - aurora - one silent ZooKeeper server no longer fails a third of the clients' commands.
