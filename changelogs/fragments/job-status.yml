---
minor_changes:
  - >-
    ``aurora job status --history`` prints each task with its start, duration, result and id.
    ``aurora task logs --task ID`` prints the output of that task.
bugfixes:
  - >-
    ``aurora job status`` with a pattern now shows one-off jobs that have ended, so ``--brief`` no longer hides a failed job.
    ``--write-json`` selects the same jobs as before.
