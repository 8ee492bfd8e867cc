---
minor_changes:
  - aurora client - ``aurora task top KEY`` shows each instance's processor time, memory and disk beside its limits, for a job or a whole role.
  - aurora client - ``aurora job run KEY -- COMMAND`` runs a command in a copy of the job's task, prints its output, and exits with its code.
    It needs no ssh.
