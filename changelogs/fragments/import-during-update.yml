---
bugfixes:
  - "``import_jobs`` and ``replace_scheduler`` left out an instance that an update was replacing when the backup was made.
    They now import the instance, and name each job with an unfinished update."
