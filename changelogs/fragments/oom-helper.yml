---
bugfixes:
  - >-
    executor - with cgroup version 1, a small task that exceeds its ``ram`` no longer fails with only ``Executor terminated``.
    The processes of tasks have the highest ``oom_score_adj`` there, so they also die first if the whole agent runs out of memory.
