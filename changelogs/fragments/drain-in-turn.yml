---
bugfixes:
  - A drain of several agents no longer stops all healthy instances of a route together. The agents of such a batch are drained in turn,
    and the plan says so. This applies to ``update_machines``, ``reconfigure``, ``secure``, ``drain``, ``remove`` and the role ``mesos_slave``.
  - The playbook ``update_machines`` refuses to reboot an agent whose tasks still run because an operator's drain has not finished.
  - A drain shows the message of an internal error of the scheduler, in place of "no reason given".
