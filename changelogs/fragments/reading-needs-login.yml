---
security_fixes:
  - aurora_scheduler - ``rotate`` made the embedded scheduler's jobs readable for everybody who can reach ZooKeeper. It no longer does, and the scheduler
    hides them again at its next start.
  - The daemons of ``make demo`` need a login, so other users of the computer can no longer run programs as you.
