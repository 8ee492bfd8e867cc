---
minor_changes:
  - "``make demo`` runs Hello World or your job file on real daemons, without root or machines."
