---
bugfixes:
  - With the upstream scheduler, one Docker task without an executor no longer breaks drains, ``status``, ``restore``, ``import_jobs`` and the metrics of jobs.
