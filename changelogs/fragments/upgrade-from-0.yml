---
breaking_changes:
  - >-
    Upgrade from 0.x - a running cluster must first be upgraded to 2.0.1, with a complete run of ``site``. Clusters of 1.0.0 and later upgrade directly, and
    the jobs, secrets and backups of 0.x still open. In return, a run no longer changes the owner or mode of an existing parent directory.
  - >-
    Upgrade from 0.x - the lookup ``secrets`` no longer returns ``former_identity``, which only clusters of 0.2.0 needed.
    So an authority has one name. Use ``identity``.
