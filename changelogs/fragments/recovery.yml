---
minor_changes:
  - restart - ``restart_reinit`` lets a damaged ZooKeeper server, master or scheduler join again.
  - restore - ``restore_from`` may name the survivor of a lost majority. ``restore_gone`` names machines that will not come back.
bugfixes:
  - restore - it finds running tasks without a leading master, names the running jobs that the backup lacks, and ends tasks that Aurora no longer knows.
  - restore - it restores the registry if most masters have started again without their state.
  - zookeeper - a server that has lost its data no longer votes, so two such servers cannot overwrite the third.
  - status - a backup that the user cannot read is no longer reported as overdue.
