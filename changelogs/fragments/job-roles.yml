---
minor_changes:
  - "``aurora_cluster_job_roles`` and ``aurora_cluster_logins`` - new. A role gets its Unix user, directories and secrets on every agent, and its logins get
    permissions at the scheduler. Tasks find the secrets in ``$AURORA_SECRETS``."
  - observer - it accepts the logins of ``aurora_cluster_logins``, and shows each login only the tasks of its roles. At 127.0.0.1, the tasks of declared roles
    need a login or root.
  - jobs - the plan says when a job's role has no user on the agents.
