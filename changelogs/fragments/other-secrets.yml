---
security_fixes:
  - A controller with other secrets, or with none, is refused before the first change, also with ``--limit``, ``--tags`` or a single role.
    ``monitoring`` and ``devtools`` used to install that controller's secrets.
bugfixes:
  - A failed or killed installation no longer makes a package that you install later the collection's, which ``reset`` would have removed.
  - A repository in ``<role>_package_source`` that does not answer fails the run. The package used to come from another source.
minor_changes:
  - status - shows a nightly backup that has failed or is overdue.
