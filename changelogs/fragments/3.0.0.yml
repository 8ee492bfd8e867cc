---
# The changelog sorts entries by their text. So each break begins with the users that it concerns, and the largest group comes first.
release_summary: |
  This release breaks some things. Each entry below has its gain and its step. ``docs/porting.md`` has the commands of the upgrade, and names each restart.
  Nearly every cluster needs these steps:

  - Install ansible-core 2.22, which needs Python 3.13 or later. Then run ``backup_schedule`` again, if you use it.
  - If you have your own firewall, open port 2191 between the machines. It encrypts the logins to ZooKeeper.
  - Check jobs that have a ``final`` process or a filter. A task that loses its result is now FAILED.
  - After ``site``, restart the jobs, so that they get the new executor. Then take a new backup, which lists the unfinished tasks.
