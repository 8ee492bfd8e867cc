---
bugfixes:
  - aurora_scheduler - a stopped scheduler is ``inactive``, not ``failed``, so systemd no longer reports its machine as ``degraded``. A removed daemon leaves no
    failed unit behind.
