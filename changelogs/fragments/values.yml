---
bugfixes:
  - brief callback - show the errors of a task with a loop on ansible-core 2.21 and later.
  - brief callback - name each machine, task and item that failed, with the whole reason. Draw nothing while Ansible waits for an answer.
