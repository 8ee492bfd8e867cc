---
minor_changes:
  - >-
    aurora client - ``aurora job run --config FILE`` runs a command with the code of a job file, also before its first deployment.
    Without it, the client says on standard error which release it copies.
  - aurora client - ``aurora job revert --to UPDATE`` returns to the state after that update.
  - aurora client - ``aurora update list`` shows the message of each update, in a last column and as ``message`` in JSON.
  - aurora client - ``aurora job diff --exit-code`` exits with 1 if there is a difference.
bugfixes:
  - aurora client - ``aurora job revert`` refuses if the scheduler has forgotten a canary's update. It left the canary on the bad version, and reported success.
