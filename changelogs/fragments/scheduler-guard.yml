---
security_fixes:
  - aurora_scheduler - a guard module makes the upstream scheduler refuse a job whose tasks name another key, and ignore a pruning that matches nothing.
    In a secured cluster, it closes ``/quitquitquit``, ``/abortabortabort`` and ``/logconfig``, unless ``aurora_scheduler_open_admin_pages`` is set.
minor_changes:
  - Members of teams can use ``aurora job create`` and ``aurora cron schedule`` with an upstream scheduler that has loaded the guard.
    ``audit`` says whether the guard is loaded.
