---
bugfixes:
  - The callback ``brief`` no longer makes Molecule's step ``idempotence`` pass for a task that always changes. Molecule fails, and names the task.
