---
minor_changes:
  - >-
    embedded scheduler - the page ``/agents`` has each agent's capacity and a link to its observer. A task that is larger than every agent says so.
    The reasons say ``CPU`` and ``RAM``, as upstream's do.
  - embedded scheduler and observer - a browser gets an error as a page with a way back. A job's key with its cluster or an instance leads to the job.
  - observer - a task's page links to its job, if the task has started with this release's executor.
bugfixes:
  - >-
    embedded scheduler - a job's page says "running" in place of "healthy", counts the instances that have ended, and shows the last success.
    A rollback counts only the instances that it changed.
  - embedded scheduler and observer - the filter ignores case, applies to updates, and says when nothing matches.
  - >-
    observer - a program that fetches ``/file/…`` or ``/logs/…`` gets the whole file. It got only the last 256 KiB, or a page.
    Each file has a link to download it. For a part of a file, fetch ``/filedata`` or ``/logdata``.
  - observer - the page of a log follows it across rotations, marks each gap, and says if earlier output is not shown.
  - >-
    observer - a process is ``LOST`` if its task has ended without a record of the process's end, as after a kill for memory.
    It stayed ``RUNNING``.
  - Mesos' page - with TLS, the link to Aurora leads to port 8443, so that a browser does not send the password unencrypted.
