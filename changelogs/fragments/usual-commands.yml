---
minor_changes:
  - A fresh clone works without ``make``. Where packages or local machines are missing, the message names the playbooks that make them.
  - README has an ``ansible.cfg`` with pipelining, which saves most calls of ssh. The commands on all pages use it.
  - >-
    ``make test`` needs only Python, ``make`` and ``git``, and no root. ``make test-all`` runs all that ``make test`` ran before.
    ``make up`` checks its rights before it installs or builds anything.
bugfixes:
  - >-
    ``backup_schedule``, ``hosts``, ``status`` and ``hello_world`` refuse to run without an inventory. The command that ``backup_schedule``
    prints for cron keeps ``ANSIBLE_CONFIG``.
  - Variables of other roles, such as ``restart``, ``component`` or ``operation``, no longer change what a playbook does.
