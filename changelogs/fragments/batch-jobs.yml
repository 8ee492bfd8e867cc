---
bugfixes:
  - >-
    The embedded programs no longer look for a ``coding:`` comment in settings, lists of hosts or ``shiro.ini``. Only a job file may declare an encoding.
    A ``shiro.ini`` that began with ``# password encoding: plain`` was refused.
