---
minor_changes:
  - >-
    lock - with ``aurora_cluster_lock_timeout``, a playbook waits for the lock, and takes it before it inspects the machines.
    The module ``cluster_lock`` has the option ``timeout``.
  - lock - the refusal prints a command with ``aurora_cluster_take_over_from``, which takes over only that run's lock.
  - >-
    plan, status - ``plan_file`` and ``status_file`` name a file that the playbook replaces with its result as JSON.
    If another role of yours has such a variable, rename it.
  - status - with ``status_fail_on_symptoms``, the playbook fails if the work suffers.
  - docs - ``docs/ci.md`` shows how to run a cluster from git and CI. ``examples/project`` has its workflow, and a molecule scenario for your own settings.
bugfixes:
  - lock - a run releases the lock if an installation, a member's change or the final check fails. The lock blocked all runs from other computers.
  - update_machines - the run releases the lock on agents too.
