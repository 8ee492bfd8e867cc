---
minor_changes:
  - restart - ``restart_reinit`` lets a damaged ZooKeeper server, master or scheduler join again.
  - restore - ``restore_from`` may name the survivor of a lost majority. ``restore_gone`` names machines that will not come back.
bugfixes:
  - restore - it finds running tasks without a leading master, names the running jobs that the backup lacks, and ends tasks that Aurora no longer knows.
  - restore - it restores the registry if most masters have started again without their state.
  - zookeeper - a server that has lost its data no longer votes, so two such servers cannot overwrite the third.
  - status - a backup that the user cannot read is no longer reported as overdue.
  - backup - it refuses a leader whose files are damaged. Such backups could not be restored, and pushed good ones out of ``backup_keep``.
  - restore - an ensemble outside ``restore_components`` keeps its state if a majority of its members has the state.
  - zookeeper - a server starts after a full disk or a power cut has left an empty transaction log.
  - zookeeper - the playbook refuses new client ports that would cut the masters and schedulers off.
  - aurora_scheduler - a scheduler that cannot open its log no longer counts as a healthy follower.
  - firewall - if ``firewall_enabled`` differs between machines, the playbook no longer applies one machine's value to all.
  - >-
    The embedded Mesos ends a master or an upstream scheduler whose replicated log cannot write. After a full disk, such a member went on, and
    lost all later writes at its next start. ``status`` warns of a log with this damage.
  - >-
    aurora_scheduler - ``reconciliation_schedule_spread`` of the upstream scheduler is one minute. If an agent returned while no scheduler led,
    its instances ran twice for half an hour.
  - firewall - the playbook no longer fails on a machine that has neither ``firewall_enabled`` nor nftables.
