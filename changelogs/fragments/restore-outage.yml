---
minor_changes:
  - restore - the backup is unpacked before the daemons stop, so the outage is shorter. If a disk has no room, the run ends while the cluster still serves.
