---
minor_changes:
  - site - a new route goes to all agents at once, in one call to each.
  - site - the role ``firewall`` runs only on machines whose firewall differs. ``aurora.cluster.firewall`` still runs it on every machine.
bugfixes:
  - playbooks - the controller no longer reads the variables of all machines for each machine. That made the firewall and ``--limit`` slow in large clusters.
  - site - with ``--limit``, the other machines' firewalls now let in every new machine, also if ``hosts_manage`` is false, or if most machines are new.
  - site - with ``--limit``, a new machine's name is no longer written on a machine whose ``hosts_manage`` is false.
  - firewall - ``plan``, ``status`` and ``audit`` report a change of the loaded table, and ``site`` restores the table.
  - site - with ``--limit``, TCP routes and firewalls now admit a new machine, also the second of two that are added one after another.
  - site - with ``--limit``, each hosts file follows its own machine's variables, and a warning names the machines that could not be updated.
  - verify - the final check now names a machine that is down. Before, such a run failed without a message.
