---
bugfixes:
  - >-
    Preflight and the roles refuse to secure a machine that sends from another address than its ``cluster_address``, as with two addresses in one subnet.
    The message names both addresses and the setting. Before, the run failed after the deployment, without a reason.
    A machine that is already secured gets a warning.
minor_changes:
  - >-
    ``machine_info`` returns ``source_addresses`` for its new option ``peers``.
