---
bugfixes:
  - The callback ``brief`` no longer makes Molecule's step ``idempotence`` pass for a task that always changes. Molecule fails, and names the task.
  - The callback ``brief`` no longer says "Done" for a run that Ansible ended early because of ``any_errors_fatal`` or ``run_once``. It shows the cause.
  - The callback ``brief`` shows the error of a drain that failed or timed out, and the errors behind a failed installation
    and a backup that cannot be unpacked. It no longer reports an error in imported tasks from which a rescue has recovered.
  - The playbook ``client_settings`` writes the settings while a scheduler's machine is down.
  - The playbook ``status`` says that a disk is full if a machine has no space or inodes left for temporary files. It called such a machine unreachable.
    It names ``df -h`` and ``df -i``, and so do preflight and the callback ``brief``, which printed a traceback.
