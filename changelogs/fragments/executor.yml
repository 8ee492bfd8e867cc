---
minor_changes:
  - embedded aurora - the package ``aurora-scheduler`` no longer needs ``python3-kazoo``, which brings gevent and eventlet.
  - embedded aurora - jobs that are created or updated from now on behave as with Aurora's own scheduler. A shell health check runs in the directory
    above the sandbox, a task without a ``lifecycle`` is asked to end by HTTP, processes have 60 seconds to end, and what a run of a process leaves
    behind ends before the next one. Tasks that run keep their ways until the next update of their job.
bugfixes:
  - aurora-executor - when two tasks needed the same new image at the same moment, one could wait for eleven minutes and then fail.
  - aurora-executor - a task whose process Linux ended because the agent had no memory left is no longer said to have used too much.
  - aurora-executor - images whose layers are packed with zstd run.
  - aurora-executor - tasks are limited on machines with one more cgroup hierarchy, too.
  - embedded aurora - jobs with ``contact`` or ``metadata`` of a former release no longer restart at their next update.
  - import_jobs - takes jobs with Korean, Japanese and Chinese text to Aurora's own scheduler.
  - import_jobs - tells why a task has failed that is THROTTLED.
  - aurora-executor - a job that cannot be announced says what ZooKeeper does, such as refusing an agent with too many connections.
  - embedded aurora - a task whose executor could not start says why, such as a file system that takes no programs.
  - mesos_slave - in a secured cluster, links on Aurora's pages lead to the output of tasks. The Thermos observer asks for the login of the agents there.
