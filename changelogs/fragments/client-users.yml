---
bugfixes:
  - aurora client - it crashed under a uid without a name, as in many CI containers. It now takes the uid as a job's owner, and needs no home directory.
  - aurora client - the upstream scheduler refused the jobs of a local user such as ``ann@corp.example``. In a job's owner, such characters now become ``_``.
    This restarts no job.
  - playbooks - the lock on the cluster failed on a controller whose uid has no name.
