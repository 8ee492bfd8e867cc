---
minor_changes:
  - machine_info - the option ``units`` returns the states of systemd units. So ``status``, ``backup``, ``collect`` and ``drill`` need one task less.
