---
minor_changes:
  - A role in your own playbook makes the plan of ``site`` and refuses the same changes. It restarts members one at a time, and agents in batches.
  - cluster_lock - return ``acquired``.
bugfixes:
  - A role on a host outside its group, or with names that do not resolve, shows the lines to add. It used to crash, or to start standalone servers.
  - A rolling change stops if a machine becomes unreachable. It used to continue with the next batch.
