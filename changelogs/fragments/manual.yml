---
minor_changes:
  - >-
    docs - ``docs/pipelines.md`` shows how to write a pipeline, and how a reader drops a line that a stop has cut.
    The manual now explains ``UpdateConfig``, a job's environment variables, and the limit of open files for tasks.
bugfixes:
  - >-
    docs - the remedy for ``exec > >(upload); dump & exit 0`` is ``wait $!``. The manual recommended a plain ``wait``, which waits for
    the filter too, and so never ends.
