---
bugfixes:
  - hosts role - a run that was resumed with ``--start-at-task`` removed the machines' names from the hosts files.
  - >-
    ``hosts_controller`` did nothing and reported success if ``hosts_manage_controller`` was not set. Called on the command line, it now writes the names,
    or fails with the reason. An import still follows the variable.
