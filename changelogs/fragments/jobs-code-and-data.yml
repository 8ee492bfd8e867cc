---
minor_changes:
  - job files - ``Unpack("app")`` ships a small directory inside the job, without hidden files, secrets and files that git ignores.
  - aurora_job - the option ``directories`` names the controller's directories for ``Unpack``.
