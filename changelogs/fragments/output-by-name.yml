---
bugfixes:
  - aurora-executor - a process whose ``Logger`` rotates, or has the destination ``both``, can open ``/dev/stdout`` and ``/dev/stderr``.
