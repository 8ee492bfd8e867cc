---
bugfixes:
  - >-
    Executor - at a stop, the readers of a pipeline get SIGTERM before their input ends.
    Before, a stopped ``dump | gzip | upload`` could replace a good backup with half of one.
    This includes a reader with a Unix socket as its standard input, such as a child of Node.js.
  - Executor - a writer that shuts down no longer blocks on a full pipe, as in ``producer | while read``.
  - >-
    Executor - logs without a ``RotatePolicy`` stay untouched while the task fits its ``disk``, unless Mesos enforces the quota.
    The first trim keeps about the newest half. Before, a task that read its own log could miss most of it.
  - Executor - a line of output takes about as much processor time as in 1.1.0 again.
