---
minor_changes:
  - >-
    lock - with ``aurora_cluster_lock_timeout``, a playbook waits for the lock, and takes it before it inspects the machines.
    The module ``cluster_lock`` has the option ``timeout``.
  - lock - the refusal prints a command with ``aurora_cluster_take_over_from``, which takes over only that run's lock.
bugfixes:
  - lock - a run releases the lock if an installation, a member's change or the final check fails. The lock blocked all runs from other computers.
  - update_machines - the run releases the lock on agents too.
