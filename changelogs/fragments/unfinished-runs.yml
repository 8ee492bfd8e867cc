---
minor_changes:
  - rotate - it ends by naming the passwords that have changed.
  - rotate - it keeps the passwords that it replaces in a directory ``passwords-ID.old`` among the secrets, because another cluster may share them.
  - status - it names a machine that has retired passwords, and advises ``rotate``.
bugfixes:
  - >-
    rotate - after an interruption, it could report success and keep old passwords. It now generates new passwords in the place of any old ones,
    also on another controller.
  - >-
    rotate, restore - the machines record an unfinished run. ``status`` prints the command that finishes it, and ``site`` refuses meanwhile.
    Before, ``status`` advised steps that undid a rotation, or started a half restored cluster.
  - status - during an unfinished ``rotate`` with a machine down, it no longer warns that the inventory's logins have changed.
