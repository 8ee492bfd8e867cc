---
bugfixes:
  - jobs - a one-off job, such as a migration, ran again at each deployment once the scheduler had forgotten it. Its last run is now recorded in ZooKeeper.
    A job that the scheduler still knows gets its record at the first run. An older job runs once more. Run ``site`` first, which updates the clients.
    The module ``aurora_jobs`` records only on a ``devtools`` machine, and in a secured cluster only with ``become`` and this release on the controller.
breaking_changes:
  - jobs - a one-off job no longer runs again after two days, so a deployment does not repeat a migration.
    To repeat the job, use ``aurora job create`` or a cron job.
