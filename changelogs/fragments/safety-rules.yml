---
bugfixes:
  - status - a wrong clock, a limit that is too low and a busy member no longer count as lost state. The printed ``restore`` could overwrite a healthy quorum.
  - zookeeper role - do not start a server whose logs have a gap. The same holds for the entry points, ``restore`` and ``update_machines``.
  - Playbooks and roles no longer restart a member that has the last copy of its data in memory.
  - site - restart members that hang before anything waits for their quorum, and start the other ZooKeeper servers beside one with a gap.
  - restore - prefer a survivor whose log has no holes.
  - site - with ``--limit``, do not start a ZooKeeper server that may have another history than the servers outside the run.
minor_changes:
  - status - print ``restore`` without the confirmation. That run shows which state would replace which, and the holes of the source.
