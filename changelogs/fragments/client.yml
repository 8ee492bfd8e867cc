---
minor_changes:
  - The new command ``aurora task logs`` prints and follows the output of running and ended tasks, without SSH.
  - >-
    ``aurora``, ``aurora-admin`` and ``thermos`` have help for each command and option, examples, suggestions for misspelt commands, and Bash completion.
    ``aurora job status --brief`` prints one line for each instance.
bugfixes:
  - The playbook ``jobs`` names ``jobs_bind`` instead of ``--bind`` when a job file lacks a value.
