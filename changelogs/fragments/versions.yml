---
breaking_changes:
  - >-
    The controller needs ansible-core 2.22, and so Python 3.13 or later. In return, the collection runs on Python 3.15.
    Install it before you upgrade; ``docs/own-machines.md`` has the commands for Debian 12. Add ``cs``, ``exoscale`` and ``jmespath`` if you use a cloud.
  - >-
    backup_schedule - run the playbook again with the new ansible-core. The timer names the old one, and its backups fail until then.
  - >-
    With ``ansible-pull``, install ansible-core 2.22 on the machine, and name its ``ansible-pull`` in your timer.
    In an execution environment, require ``ansible-core>=2.22`` and Python 3.13 or later, and build the image again.
  - Machines need Python 3.11 or later, as Debian 12 has it. If ``ansible_python_interpreter`` names an older one, set it to ``/usr/bin/python3``.
minor_changes:
  - A checkout uses Python 3.15, and installs it if it is missing. An existing ``.cache/venv`` is replaced.
  - The package ``mesos`` is compiled as C++23. Its new revision restarts masters and agents once, and tasks keep running.
bugfixes:
  - update_machines - no longer offers an update of ``mesos`` after another compiler has built the same version.
