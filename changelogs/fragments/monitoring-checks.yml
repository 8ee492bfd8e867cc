---
bugfixes:
  - cluster_monitoring - values from a vault now reach Alertmanager decrypted.
  - cluster_monitoring - ``amtool`` checks a receiver before it is deployed, and the run fails if Alertmanager or the exporter does not start.
  - cluster_monitoring - ``AgentIsNotRegistered`` fires for an agent that cannot reach the leader, and ``DiskIsFull`` covers ``/mnt`` and ``/media``.
  - cluster_monitoring - a node exporter that is there already is used. The collection's own exporter follows ``cluster_monitoring_machine_port``.
  - verify, status - check every unit of every component, including Alertmanager and the scheduler's proxy.
  - remove - takes the agent out of the targets of Prometheus.
minor_changes:
  - cluster_monitoring - ``-e cluster_monitoring_test_alert=true`` sends a test alert, and ``cluster_monitoring_alerts_to`` takes several addresses.
  - cluster_monitoring - new alerts for crashing services, failed scheduler backups and expiring certificates.
  - Generated certificates are renewed in the last third of their life, and ``status`` names the first one to expire.
  - cluster_status - returns ``machines``, ``components``, ``agents`` and ``certificates`` with values by name.
