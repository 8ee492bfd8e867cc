---
bugfixes:
  - Aurora clients - host names in ``~/.netrc`` and ``clusters.json`` match in any case. A capital letter in a scheduler's name locked the clients out.
  - Aurora clients - an SLA policy without ``duration_secs`` has the default of 1800 seconds again.
  - jobs - each job file is read by itself, and finds its includes, modules and data files wherever ``aurora`` finds them.
  - jobs - a broken link or an unreadable directory stops the run, and JSON jobs that were not read are not removed.
  - jobs - the plan refuses what exceeds a quota or a limit, and invalid cron schedules. Quotas are raised first and lowered last.
  - jobs - a job with fewer instances than before neither fails nor runs again. The task of a removed cron job is stopped.
  - jobs - a comma at the end of ``jobs_from`` no longer deploys the current directory. A key in ``jobs_only`` that matches no job is an error.
  - Job files - a division that comes out even is a whole number also in a file with an f-string.
  - import_jobs - jobs from a backup of the embedded scheduler of 0.3 keep their behaviour. The message for a packed backup says to unpack it.
minor_changes:
  - jobs - ``jobs_environment`` gives job files their environment variables.
  - Aurora executor - the status message of a failed task names the health check and its directory.
  - jobs - the message for a failed job has the last lines of its standard error.
