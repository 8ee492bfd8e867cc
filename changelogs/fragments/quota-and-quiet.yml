---
bugfixes:
  - Executor - if the agent enforces the disk quota, logs leave room for the task's directories, which Mesos counts too.
  - Package ``mesos`` - a master with ``quiet`` or ``logging_level=ERROR`` also exits if its replicated log cannot write. Such a master now logs warnings.
  - Playbook ``status`` - it says if tasks still run on an agent whose drain has not finished.
