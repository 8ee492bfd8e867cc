---
minor_changes:
  - >-
    Every installation waits up to ten minutes for all of apt's locks, follows the machine's pins and holds, and shows the output of a package's
    script that failed.
  - >-
    update_machines - the upgrade to Debian 13 installs Debian 12's updates first, checks ``/boot`` and the names of network interfaces, and warns of
    settings in ``/etc/sysctl.conf``.
bugfixes:
  - update_machines - each machine is planned with its own options. A machine could be upgraded or rebooted although the plan did not say so.
  - >-
    update_machines - an upgrade to Debian 13 fails if packages are kept back or the machine still reports Debian 12. An ordinary update is refused
    if apt's sources already offer the next release.
  - update_machines - a resumed run checks the daemons, and no longer returns an agent to service that an operator has drained.
  - update_machines - reboots work with cloud-init's hosts file, ``molly-guard``, and a login shell that prints changing text.
  - update_machines - security updates follow the machine's pins and bring their dependencies. The plan names a security update that is not installed.
  - update_machines - an ``update_machines_until`` that passed less than six hours ago is refused. It used to mean the next day.
