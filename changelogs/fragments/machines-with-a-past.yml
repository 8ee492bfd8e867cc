---
bugfixes:
  - hosts - after an upgrade to Debian 13, the unit for the names closed an ordering cycle on machines with cloud-init, and a boot could leave the
    daemons without the names. ``site`` renews the unit, and so does ``update_machines`` before a release upgrade.
  - mesos_master, mesos_slave - if the machine's address came after the daemons, they settled on ``127.0.1.1``. They now wait for the address. Both
    restart once for this change.
  - executor - at a shutdown, the network could stop before a task had ended. With cgroup version 2, it now stays. A pipeline still needs a drain.
  - executor - at a shutdown, a one-off job that exited with 0 after SIGTERM could count as FINISHED, or begin its next process.
  - data disks - after data had moved behind a link or to a deeper mount, the check kept the daemon from starting without the old disk.
  - data disks - the check missed an absent disk at ``/var`` or ``/var/lib``. Its record is now in ``/etc/aurora-cluster-mounts`` too.
  - site - an interrupted installation left a ``policy-rc.d`` that kept Debian's updates from restarting services. The next run now removes it, and
    puts yours back.
minor_changes:
  - The sample inventories for CloudStack and Exoscale name Debian 13. Existing machines stay as they are. clusterd still needs Debian 12.
