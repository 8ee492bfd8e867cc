---
minor_changes:
  - Job files - ``Unpack(URL, file="NAME")`` delivers a jar, a pex or a binary as one executable file.
  - Job files - ``Unpack`` names the hidden files that it leaves out, and ``hidden=[...]`` packs them. ``aurora_job`` has the option ``hidden`` too.
  - Job files - without a repository, ``Unpack`` warns of packed files that a ``.gitignore`` above the directory names.
  - Playbook ``jobs`` - the plan says that a one-off job will run because the scheduler has no record that it has finished.
bugfixes:
  - Executor - a download of ``Unpack`` no longer uses up the grace period of the health check.
  - Clients - ``aurora-admin query -l`` prints the control characters of the format unchanged again.
  - Clients - if a failed migration stops an update, the message names ``aurora job revert``.
