---
security_fixes:
  - >-
    jobs - the plan no longer shows a secret that a job file has encoded or cut up, or that only the old version of a job has.
    If the run has secrets, or a job begins to read its role's secrets, commands show ``(hidden)`` for each word that no job file or other value has.
    The plan also hides the login of every URL. Errors and a task's output also hide pieces of a secret, and a secret in base64 or hexadecimal.
bugfixes:
  - executor - a pipeline that runs as another user, as with ``sudo``, stops like any other. Its reader ended first, so the writer's last output was lost.
