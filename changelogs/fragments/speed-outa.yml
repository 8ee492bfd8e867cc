---
bugfixes:
  - aurora job status - with the upstream scheduler, it failed for a job that is a Docker container without an executor.
