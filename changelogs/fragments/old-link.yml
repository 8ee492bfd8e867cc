---
bugfixes:
  - data disks - a daemon started on an old copy of its data if an absent disk uncovered an old symbolic link to that copy. Such a link now counts as a move
    only if it is newer than the record of the mounts. Run ``site`` to update the check. It restarts no daemon.
