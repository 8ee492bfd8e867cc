---
minor_changes:
  - The new command ``aurora task logs`` prints and follows the output of running and ended tasks, without SSH.
