---
minor_changes:
  - site, roles - a missing program of a package that the collection installed is put back, in the installed version.
  - site, roles - a daemon that listens on loopback because of a rewritten hosts file is restarted after the file is repaired.
bugfixes:
  - plan, status - the plan shows a hosts file without the cluster's block, also if cloud-init writes the file.
  - mesos_slave - a hand edit of resources, attributes, hostname or port is undone if the agent cannot start with it. The plan refused this repair.
  - plan - the owner of a daemon's data is also checked while a crashing unit is briefly active.
