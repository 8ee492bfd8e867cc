---
minor_changes:
  - audit - it lists the scheduler's unencrypted port as a remark. The production inventory sets ``aurora_scheduler_tls_port``.
  - backup - ``backup_pause_timeout`` sets how long a leader may pause for the copy. The default is still 5 seconds.
security_fixes:
  - rotate - it refuses a set of passwords that an earlier rotation has retired.
  - With ``--diff``, a run no longer shows the last secret of a file when it removes that secret.
bugfixes:
  - >-
    A password that ``aurora.cluster.password`` generated for a missing file replaces a deployed secret or login only if
    ``aurora_cluster_replace_passwords`` names it.
  - A new encrypted secret gets the password and the vault id of the other files, also if these are only passwords of jobs.
  - hosts_absent - it keeps the firewall if ``hosts_block`` names another block than the cluster's.
