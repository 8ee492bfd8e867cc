---
breaking_changes:
  - >-
    Jobs - ``after`` needs a result of every instance, so that a second step no longer runs on two of six shards.
    The client and ``aurora_job`` refuse, and name the missing instances.
    A one-off job no longer starts if its first step has no tasks at all. A service or a cron job still gets only a warning then.
    The scheduler forgets tasks after two days, and a large batch after an hour. If you know that the step has finished,
    add ``--allow-missing-results``, or ``allow_missing_results: true``.
  - >-
    Jobs - ``cron start``, ``job add`` and ``job restart`` refuse ``--bind``, unless ``--config`` gives the stored job with these values.
    They ignored it, so a backfill ran the wrong day.
    For a backfill, create a one-off job for each day, as ``docs/batch.md`` shows. To change a service, run ``update start``. Otherwise leave out ``--bind``.
  - >-
    Jobs - ``cron schedule`` obeys ``after`` as ``job create`` does, and refuses an ``after`` that names a cron job, because nothing would order their runs.
    Make both steps processes of one ``SequentialTask``, or start them from one script, as ``docs/batch.md`` shows.
  - >-
    Jobs - the client refuses ``--skip-hooks`` for a job with hooks, so that no hook runs against your wish.
    Leave the option out, or set ``enable_hooks=False`` in the job.
  - >-
    Jobs - ``aurora_job`` counts every end of a service's task as a crash, as the client does, so that it notices a program that exits with 0 after its start.
    If a service is meant to exit within a minute and start again, set ``wait: false``.
bugfixes:
  - >-
    Two overlapping runs of ``jobs`` no longer run a one-off job twice. The later run takes the result of the earlier one, also with a team's login.
  - >-
    A failed one-off job that root has run again with ``aurora job create`` on a devtools machine no longer counts as failed two days later.
    Other users cannot write its record, so run ``jobs`` after their run.
  - >-
    ``jobs`` prefers the record of a one-off job to older tasks that a restore has brought back, and to the tasks that remain of a pruned batch.
  - >-
    The embedded programs no longer look for a ``coding:`` comment in settings, lists of hosts or ``shiro.ini``. Only a job file may declare an encoding.
    A ``shiro.ini`` that began with ``# password encoding: plain`` was refused.
  - >-
    ``aurora_job`` no longer passes a service that keeps crashing. The module, ``jobs`` and ``--wait-until RUNNING`` share one rule:
    a task must have run for 5 seconds, and longer after a crash. A service that has already done so passes immediately.
