---
breaking_changes:
  - client - an update or a restart could succeed before the health check had failed a broken instance. Without ``watch_secs``, both now watch for at least
    the time that the check needs. This includes ``jobs`` and ``aurora_job``. A job with a slow check takes longer to update.
    ``watch_secs=45`` keeps the former time.
