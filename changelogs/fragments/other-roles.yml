---
bugfixes:
  - Variables of your other roles, such as ``backup_keep_days`` or a dictionary ``machines``, no longer stop nightly backups, ``plan`` or ``status``.
    In an inventory, a name that resembles a playbook's option is a warning. Only the playbooks that use an option check its value.
