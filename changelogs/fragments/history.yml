---
minor_changes:
  - The observer no longer reads every sandbox for each request, so logs and pages stay fast on an agent with thousands of ended tasks.
    For a running service, ``aurora task logs`` and ``aurora job status --brief`` fetch only the ended tasks that they need.
