---
breaking_changes:
  - >-
    Declared job roles - a task no longer sees other users' command lines, which can hold secrets. That holds for all roles but ``root``,
    from a job's next task on, so restart all jobs. Run a job in the role ``root`` if it needs other users' processes (``pgrep``, ``/proc/1``) or
    the system bus (``systemctl``, ``hostnamectl``). If a job mounts something for others, mount it on the machine instead.
    ``mesos_slave_separate_roles: false`` keeps the former behaviour.
  - >-
    Declared job roles - their tasks have the umask 077, so other roles cannot read their files in ``/tmp``, ``/var/tmp`` and ``/dev/shm``. So do
    ``task run`` and ``task ssh`` as the role's user. If another user must read a job's new files, begin its command with ``umask 022;``.
    ``mesos_slave_separate_roles: false`` keeps the former behaviour.
  - >-
    Declared job roles - preflight refuses an agent that cannot hide processes from tasks, because no task could start there.
    It needs Linux 5.8 or later, a shared mount at ``/``, the right to mount, and ``CAP_SYS_PTRACE``, also in ``mesos_slave_unit_options``.
    The message names the remedy. Or set ``mesos_slave_separate_roles: false``.
