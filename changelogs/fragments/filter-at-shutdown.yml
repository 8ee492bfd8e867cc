---
bugfixes:
  - executor - during a machine's shutdown, a job could fail although its filter had ignored SIGTERM and finished its work.
