---
minor_changes:
  - >-
    embedded scheduler - the page ``/agents`` has each agent's capacity and a link to its observer. A task that is larger than every agent says so.
    The reasons say ``CPU`` and ``RAM``, as upstream's do.
  - embedded scheduler and observer - a browser gets an error as a page with a way back. A job's key with its cluster or an instance leads to the job.
bugfixes:
  - >-
    embedded scheduler - a job's page says "running" in place of "healthy", counts the instances that have ended, and shows the last success.
    A rollback counts only the instances that it changed.
  - embedded scheduler and observer - the filter ignores case, applies to updates, and says when nothing matches.
