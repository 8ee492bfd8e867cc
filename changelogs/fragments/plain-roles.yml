---
minor_changes:
  - A role checks its machine as preflight does. Where its daemon already serves, a problem is only a warning.
  - A role's first task names its component. Without changes, a role shows its plan and verifies the members, with few skipped tasks.
bugfixes:
  - A file in the user's ``tasks`` directory, such as ``main.yml`` or ``drain.yml``, no longer runs in place of a role's own file.
  - ZooKeeper's entry point ``configure`` inspects the other servers before it lets an empty server vote. Two empty servers could erase the data of the third.
  - A role refuses the keyword ``check_mode`` if it differs from ``--check``. With ``check_mode`` set to true, a role created its user.
