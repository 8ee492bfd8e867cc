---
bugfixes:
  - "``import_jobs`` refuses a backup of more than 1024 MB before it copies the file, and says so if a smaller backup does not fit into memory."
  - On Python 3.14, the client refuses ``except ERROR, NAME:`` in an old job file with the same remedy as on Python 3.11.
