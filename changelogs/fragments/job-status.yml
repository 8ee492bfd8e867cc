---
minor_changes:
  - >-
    ``aurora job status --history`` prints each task with its start, duration, result and id.
    ``aurora task logs --task ID`` prints the output of that task.
  - >-
    For a single job, ``aurora job status`` asks the observers for each instance's last health check, and shows since when it fails.
    With ``--write-json``, it asks only with ``--health``. Tasks that started before the upgrade show ``unknown``.
    ``--brief`` says ``Task is healthy.`` only if the observer confirms it, so a script should read the column ``STATUS`` or the JSON.
security_fixes:
  - >-
    The output of a failed health check was part of the task's status, which every login can read. Now only those who may read the task's logs
    see it, in ``aurora job status``, after a failed update, and on the observer's page. Tasks that started before the upgrade behave as before.
bugfixes:
  - >-
    ``aurora job status`` with a pattern now shows one-off jobs that have ended, so ``--brief`` no longer hides a failed job.
    ``--write-json`` selects the same jobs as before.
