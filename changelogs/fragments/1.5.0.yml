---
release_summary: |
  Upgrade the collection, and run ``site``, before you take a machine with cloud-init to Debian 13.
  ``docs/porting.md`` has the steps from 1.4, and names each restart.

  Upgrade from 1.4.0, because it has these faults:

  - After an upgrade to Debian 13, a boot of a machine with cloud-init could leave the daemons without the cluster's names.
  - If one inventory source could not be read, ``site`` shut its running agents out, and reported a healthy cluster.
  - A command that ``status`` printed for one cluster could act on another cluster.
  - After data had moved to another disk, the check of data disks could keep the daemon from starting. It missed an absent disk at ``/var/lib``.
  - A master or an agent listened on a loopback address if the machine's address came late.
  - At a shutdown, the network could stop before the tasks had ended. A one-off job that was cut short could count as finished.
  - ``status`` waited for ever if one disk had stalled.
  - An interrupted installation kept Debian's updates from restarting services.
