---
minor_changes:
  - restore - the backup is unpacked before the daemons stop, so the outage is shorter. If a disk has no room, the run ends while the cluster still serves.
bugfixes:
  - restore - it no longer refuses to run if the only load balancer, or each agent, is on a new machine.
