---
breaking_changes:
  - executor - a filter no longer takes half its input for the whole. In ``exec > >(upload); dump & exit 0``, the dump was ended, the upload committed a part,
    and the task was FINISHED. Now the program gets two seconds to end. Then the filter gets SIGTERM before its input ends, and the process fails.
    The same holds for a FIFO. A script with an idle helper and a filter such as ``sed`` fails too. End the script with ``wait $!``, or start the program with
    ``>/dev/null 2>&1``. Nothing changes for a copier such as ``tee``, or for a filter that ignores SIGTERM.
bugfixes:
  - executor - a task is FAILED if a shutdown cuts its filter short. It was FINISHED.
  - executor - a short script such as ``exec > >(gzip >out.gz); echo row`` no longer loses its output on a busy agent. If the script ended before its filter
    had started, the filter was stopped, and the task was FINISHED. The executor now waits up to five seconds for the filter to start.
  - executor - a task no longer starts its next process if it was killed while the executor ended what the former process had left behind.
  - executor, observer - they no longer fail if any process of the agent ends at the moment at which they list the processes.
