---
bugfixes:
  - >-
    Executor - at a stop, the readers of a pipeline get SIGTERM before their input ends.
    Before, a stopped ``dump | gzip | upload`` could replace a good backup with half of one.
  - Executor - a writer that shuts down no longer blocks on a full pipe, as in ``producer | while read``.
