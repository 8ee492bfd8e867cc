---
minor_changes:
  - cluster_monitoring - the new alert ``DiskHasNoInodes`` fires when a disk runs out of inodes. ``DiskIsFull`` ignores read-only file systems.
bugfixes:
  - >-
    update_machines - a pin on an older version no longer stops all updates, and the plan names the downgrade. With ``update_machines_security``,
    the plan names the machines that have no security archive in their apt sources.
  - If a data directory is a symbolic link, its target gets the owner and mode. The link itself used to get the owner, so the daemon could not start.
