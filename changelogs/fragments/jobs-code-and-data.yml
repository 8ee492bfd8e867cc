---
minor_changes:
  - job files - ``Unpack("app")`` ships a small directory inside the job, without hidden files, secrets and files that git ignores.
  - aurora_job - the option ``directories`` names the controller's directories for ``Unpack``.
  - job files - with ``after=["migrate"]``, the playbook ``jobs`` updates a service only when its migration has finished.
  - aurora update - an update whose task is PENDING names the command that undoes it. ``--pending-timeout``, ``jobs_pending_timeout`` and the modules'
    ``pending_timeout`` roll it back after a deadline.
bugfixes:
  - aurora job revert - a second revert no longer spreads a withdrawn canary to all instances. Where the records do not show the past, the command refuses.
