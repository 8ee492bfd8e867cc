---
minor_changes:
  - instances_local - on Ubuntu and other systems with apt, the machines use apt's default mirror for Debian. ``instances_local_mirror`` names another mirror.
  - hello_world - ``hello_world_timeout`` sets the time limit. The default is now 300 seconds instead of 90.
bugfixes:
  - instances_local - machines work on a computer with Docker or ufw. The role adds and prints iptables rules for them, and removes the rules with the set.
  - instances_local - Debian's unit of apt-cacher-ng listened on all addresses after a reboot. The role now disables the unit when it installs the package.
  - instances_local - two sets of machines can start at the same time.
  - Makefile - targets that need root say so before they start, and ``sudo make`` leaves no files of root in a user's checkout.
  - tools/container.sh - rootless Docker is refused, and ``down`` removes the machines' cgroups.
