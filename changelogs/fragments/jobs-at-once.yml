---
minor_changes:
  - jobs - if several services will be updated one after another, the plan names ``jobs_at_once``.
