---
security_fixes:
  - jobs - a job file could read any file of the operator. It now gets only the files below ``jobs_from``, the files that the same git repository
    tracks, and those in ``jobs_may_read``. With ``jobs_only``, a quota rises only if ``jobs_raise_quotas`` is set. The plans warn of a job with the
    role ``root``, and of a job role whose user may use sudo.
  - Members' settings, backups, the plan file of ``jobs`` and the archive of ``collect`` now stay out of git. Check whether you have committed
    ``client-settings`` or ``backups``, and change those passwords.
bugfixes:
  - jobs - a helper file that no file includes, a job that a second cluster keeps, and a broken link no longer stop a run that cannot lose a job.
