---
breaking_changes:
  - >-
    Jobs - a job that has lost its result is no longer FINISHED. The task is FAILED if a ``final`` process fails or runs out of
    time, or if the executor stops a filter that still works on its input. A killed task stays KILLED.
    End a clean-up that may fail with ``|| true``, and raise ``finalization_wait`` for a slow upload or filter.
    ``echo key | tunnel &`` looks like a filter, so kill such a program at the end of its script.
    So does an ``ephemeral`` logger such as ``tail -f fifo``; let it exit at the end of its input.
    Jobs that name the failed job in ``after`` do not start. With a ``max_task_failures`` other than 1, the scheduler runs
    the whole FAILED task again, so keep it at 1 if the work must not be repeated. ``docs/porting.md`` says how to find these jobs.
  - >-
    Jobs - a process of a one-off or cron job that dies of a signal has failed, and counts towards its ``max_failures``.
    So a crash no longer repeats its work 100 times under the status RUNNING, and ``timeout -k`` ends a runaway for good.
    If a long-lived ``Job`` must survive signals, set ``daemon=True`` on its process. For a few more tries, raise the process's
    ``max_failures``. Nothing changes for services, or for ephemeral and final processes.
  - >-
    Jobs - ``aurora job run`` refuses any input that has data, such as a pipe from ``zcat``, so that a restore no longer
    succeeds without its dump. It waits up to 10 seconds for the program before ``|``. If the data comes later, the command
    runs to its end without it, and the client fails.
    Add ``</dev/null``, also in a ``while read`` loop, and in a script that the shell reads from its input.
    An idle pipe and a terminal still work.
bugfixes:
  - >-
    executor - a task gets at least the memory and disk that the scheduler has reserved, whatever its client told the executor.
    Jobs from gorealis and australis got a thousandth of their disk.
  - executor - the last status of a task names the final processes that failed.
