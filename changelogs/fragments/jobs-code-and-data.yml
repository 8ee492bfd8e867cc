---
minor_changes:
  - job files - ``Unpack("app")`` ships a small directory inside the job, without hidden files, secrets and files that git ignores.
  - aurora_job - the option ``directories`` names the controller's directories for ``Unpack``, and ``wait_until`` waits for the end of a migration.
  - job files - with ``after=["migrate"]``, the playbook ``jobs`` updates a service only when its migration has finished.
  - aurora update - an update whose task is PENDING names the command that undoes it. ``--pending-timeout``, ``jobs_pending_timeout`` and the modules'
    ``pending_timeout`` roll it back after a deadline.
  - aurora_cluster_job_roles - a directory can name its agent, as ``AGENT:PATH``. A drain names pinned jobs, and tasks that leave files behind.
  - examples/shop - the shop is a directory with a stylesheet and a migration, and its orders outlast a restart of Redis.
  - examples/shop - the password of Redis comes from the new lookup ``aurora.cluster.password``, so it can be in git with the encrypted secrets.
  - aurora update - ``--wait`` names the instances whose failure ``max_total_failures`` has allowed.
bugfixes:
  - preflight - refuses a ``cron_timezone`` that the scheduler does not know and would take for GMT.
  - aurora job revert - a second revert no longer spreads a withdrawn canary to all instances. Where the records do not show the past, the command refuses.
