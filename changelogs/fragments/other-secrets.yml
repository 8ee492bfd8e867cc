---
security_fixes:
  - A controller with other secrets, or with none, is refused before the first change, also with ``--limit``, ``--tags`` or a single role.
    ``monitoring`` and ``devtools`` used to install that controller's secrets.
