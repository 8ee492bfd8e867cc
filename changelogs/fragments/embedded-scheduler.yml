---
minor_changes:
  - The embedded scheduler has cron jobs and quotas, and keeps the last ten updates of a job. A role without a quota has no limit there.
    ``import_jobs`` and ``replace_scheduler`` move cron jobs and quotas in both directions.
  - The embedded scheduler's page of a job begins with its health, its update, its last failure and its resources. Each update has its own page.
    A failed update names the instance and its reason.
bugfixes:
  - "``jobs`` no longer fails with an ``IndexError`` when it would create or change a quota."
