---
# Beside inventory.yml, for `make test`, which has no time for three of each: they all speak to each other here too.
mesos_master:
  hosts: {One.Example.org: }
mesos_slave:
  hosts: {Two.Example.org: }
aurora_scheduler:
  hosts: {Three.Example.org: }
