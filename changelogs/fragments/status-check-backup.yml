---
minor_changes:
  - status - with ``status_check_backup=true``, the playbook fails if the nightly backup has failed, is overdue or is stopped.
