---
breaking_changes:
  - >-
    Operations - ``restore`` no longer starts the one-off and cron tasks that have finished since the backup, so a migration does not run twice.
    If the backup has other unfinished tasks that no agent runs,
    the run names them, and stops before any change. In a script that restores, add ``-e restore_start_unfinished=true`` to start these tasks as before,
    or ``false`` to leave them out. Take a new backup after the upgrade, because older backups do not list their tasks.
bugfixes:
  - After a restore, the embedded scheduler no longer repeats a cron run that was waiting at the backup, or was due just before the restore.
  - >-
    ``restore`` keeps ZooKeeper's newer records of one-off jobs. Before, ``jobs`` repeated a migration that had first run after the backup.
