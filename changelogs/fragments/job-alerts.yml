---
breaking_changes:
  - cluster_monitoring - a job's own metrics named ``aurora_job_*``, ``aurora_cron_*`` or ``aurora_task_*`` get the prefix ``exported_``, so that they
    cannot raise another job's alerts. Add the prefix in your queries.
minor_changes:
  - cluster_monitoring - ``TasksArePending`` and ``ServiceKeepsCrashing`` fire for each job, with the labels ``role`` and ``aurora_job``.
    One message still holds all jobs.
  - cluster_monitoring - the new alert ``CronJobFailed`` fires while the last run of a cron job has failed.
  - cluster_monitoring - Prometheus has each task's processor time, memory and disk beside its limits, and the page has graphs of the highest.
  - backup - the playbook names the directories of job roles, which it leaves out.
