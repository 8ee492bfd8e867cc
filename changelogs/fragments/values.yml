---
bugfixes:
  - playbooks - every boolean means what it means to preflight (``y`` was false), lists may have blanks and a last comma, and a misspelt option is refused.
  - playbooks - options such as ``restart_components`` and ``backup_directory`` count in the variables of all groups of the cluster, and must agree there.
  - "``aurora_cluster_proxy`` takes a proxy without a scheme again, and ``-e`` takes names such as ``build-id``."
  - setting filter - return the default names and versions of the Mesos packages again.
  - brief callback - show the errors of a task with a loop on ansible-core 2.21 and later.
  - brief callback - name each machine, task and item that failed, with the whole reason. Draw nothing while Ansible waits for an answer.
