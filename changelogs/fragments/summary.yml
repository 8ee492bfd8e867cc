---
release_summary: |
  Upgrade from 1.2.0, because it has these faults:

  - A stopped pipeline such as ``dump | gzip | upload`` could replace a good backup with half of one.
  - A task's logs were trimmed although the task fit its ``disk``. A task that read its own log could miss most of it.
  - After a wrong clock, ``status`` could print a confirmed ``restore`` that overwrote a healthy quorum with old data.
  - A changed setting could restart a ZooKeeper server that had the last copy of its data in memory.
  - The role ``zookeeper`` could start a server with a gap in its logs. Its entry point ``configure`` could let two empty servers erase the data of the third.
  - A master or an upstream scheduler that could not delete old entries of its log lost all later entries at its next start.
  - A drain of several agents, as in ``update_machines``, could stop all instances of a service together.
  - A controller with an older copy of the secrets could replace a job's password, and ``rotate`` could bring back retired passwords.
  - ``--diff`` could show a secret that the run removed.
  - ``status`` could report a cluster as healthy although no task could start.
  - On CloudStack, each failed start of a new machine used up a disk of the account's limit.

  ``docs/porting.md`` has the steps from 1.2. Running tasks keep their old executor, so the first two faults stay until their jobs restart.
