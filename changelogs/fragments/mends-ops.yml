---
bugfixes:
  - After ``plan`` in the same command, ``verify`` no longer announces a port with TLS that the schedulers lack.
  - >-
    With ``aurora_scheduler_install_method: none``, a run installs nginx, JAXB and ``aurora_scheduler_package_dependencies``.
    Before, every plan reported them as missing. With ``zookeeper_install_method: none``, the plan no longer expects Debian's Java.
  - >-
    ``jobs`` and the module ``aurora_jobs`` refuse while a restore has not finished. After an interrupted restore and a reboot, they repeated a migration.
