---
bugfixes:
  - client - templates that repeat each other are refused at 4 MB, the limit for one task. They filled the memory.
  - collect, status - a failed task is reported once. A second error followed for each machine.
  - provision - the wait for a local machine ends five seconds after the machine's process has ended.
