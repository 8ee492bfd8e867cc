---
breaking_changes:
  - >-
    Scheduler, embedded - all jobs together may take 32 MB in ZooKeeper, where each job could take 100 MB and fill ZooKeeper's heap.
    Existing jobs above the limit still run, restart and roll back, but no job can grow or be added. Above 48 MB, the scheduler forgets history early.
    If you store more, set ``AURORA_JOBS_LIMIT_MB`` in ``aurora_scheduler_environment`` before the upgrade, and give ZooKeeper eight times as much heap.
    After the upgrade, run ``status``, which warns if the jobs are above the limit, and says how much they take.
bugfixes:
  - embedded scheduler - the history and the frequent changes of large tasks no longer fill ZooKeeper's heap, also while one server stalls.
  - embedded scheduler - if the leader dies while it stores a new job or a cron run, the next leader creates the missing instances.
