---
minor_changes:
  - cloudstack and exoscale inventory plugins - warn of an unknown option, and name the nearest option,
    or the equivalent of an option of ``ngine_io.cloudstack``.
  - preflight - warn of groups such as ``mesos-slaves``, and of variables such as ``mesos_work_dir``, which no role uses.
  - cluster_monitoring role - add the alert ``ConnectionTableIsFull``.
  - hello_world playbook - copy all examples in one step.
bugfixes:
  - clusterd - use the makers' address ``/Debian`` on Debian. The next installation of clusterd removes the source with the former address.
  - update_machines playbook - name the key file of a source whose key has expired. The former remedy for clusterd had no effect on an installed machine.
  - plan playbook - the row of a load balancer names each unit that restarts. The row said only ``reload``, also for the watcher and for an HAProxy that hangs.
  - devtools role - Ansible no longer warns that ``remote_tmp`` did not exist.
  - brief callback - do not break a line with a command. Pasted from a terminal, such a command ran without its last options.
  - Control characters in a daemon's log no longer reach the terminal.
  - zookeeper, mesos_master and devtools roles - work again if ``ansible_host`` is a public address behind NAT, and the names already resolve.
    So does the role ``mesos_slave`` if its observer is off, or has its own ``ip``.
