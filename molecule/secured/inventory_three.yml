---
# Beside inventory.yml: three masters and schedulers, and an agent to move tasks to.
mesos_master:
  hosts: &all
    One.Example.org:
    Two.Example.org:
    Three.Example.org:
mesos_slave:
  hosts:
    Two.Example.org:
    Three.Example.org:
aurora_scheduler:
  hosts: *all
