---
bugfixes:
  - >-
    The embedded programs no longer look for a ``coding:`` comment in settings, lists of hosts or ``shiro.ini``. Only a job file may declare an encoding.
    A ``shiro.ini`` that began with ``# password encoding: plain`` was refused.
  - >-
    ``aurora_job`` no longer passes a service that keeps crashing. The module, ``jobs`` and ``--wait-until RUNNING`` share one rule:
    a task must have run for 5 seconds, and longer after a crash. A service that has already done so passes at once.
