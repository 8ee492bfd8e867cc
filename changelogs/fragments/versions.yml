---
breaking_changes:
  - >-
    All users - ansible-core 2.22 is required, and so Python 3.13 or later on the controller. In return, the collection runs on Python 3.15.
    Install it before you upgrade; ``docs/own-machines.md`` has the commands for Debian 12. Add ``cs``, ``exoscale`` and ``jmespath`` if you use a cloud.
    Then run ``backup_schedule`` again if you use it. Its timer names the old ansible-core, and its backups fail until then.
    With ``ansible-pull``, install ansible-core 2.22 on the machine, and name its ``ansible-pull`` in your timer.
    In an execution environment, require ``ansible-core>=2.22`` and Python 3.13 or later, and build the image again.
  - >-
    All users - machines need Python 3.11 or later, as every supported system has it, so the code for older versions is gone.
    If ``ansible_python_interpreter`` names an older one, set it to ``/usr/bin/python3``.
minor_changes:
  - A checkout uses Python 3.15, and installs it if it is missing. An existing ``.cache/venv`` is replaced.
  - The package ``mesos`` is compiled as C++23. Its new revision restarts masters and agents once, and tasks keep running.
bugfixes:
  - update_machines - no longer offers an update of ``mesos`` after another compiler has built the same version.
