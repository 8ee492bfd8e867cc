---
breaking_changes:
  - >-
    Operations - with ``CI`` set, or in AWX, a deployment that needs to write secrets stops before any change.
    Before, the job discarded them, and with them the access to the cluster.
    Run ``aurora.cluster.secrets``, and commit its files. For a throw-away cluster or a lasting workspace, set ``aurora_cluster_write_secrets: true``.
    A certificate that is due, but valid for another 30 days, only causes a warning. Local machines are exempt.
  - >-
    Operations - ``plan``, ``status``, ``preflight``, the other playbooks that only read, and ``--check`` write no secrets,
    so they work in a read-only project.
    The lookups ``password`` and ``secrets`` return stand-ins for missing secrets there, also in a task with ``check_mode: false``.
    So run ``aurora.cluster.secrets`` before you check a play whose task stores such a password.
    If you ran ``plan`` to create secrets or to update their ``.gitignore``, run ``aurora.cluster.secrets``.
  - >-
    Operations - a new cluster is refused a default ``.secrets`` that is recorded for another ``aurora_cluster_name``,
    or that belongs to neither you, root nor the inventory's owner.
    So a copied project, or another user, no longer shares its passwords unnoticed. To use such a directory, name it in ``aurora_cluster_secrets_directory``.
    The next deployment that changes the cluster adds the name to ``.secrets/.inventory``.
minor_changes:
  - >-
    The new playbook ``secrets`` creates and renews passwords and certificates, and changes no machine.
    With ``-e secrets_rotate=all``, it prepares the passwords that a later ``rotate`` installs.
bugfixes:
  - An interrupted ``rotate``, or a full disk, no longer leaves the secrets directory without one of its passwords.
