---
bugfixes:
  - brief callback - show the errors of a task with a loop on ansible-core 2.21 and later.
