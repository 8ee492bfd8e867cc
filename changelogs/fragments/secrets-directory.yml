---
minor_changes:
  - Each new set of ``make up`` has its own secrets, in ``/var/lib/aurora-cluster/NAME/secrets``, which ``make down`` removes. An existing set keeps
    ``inventory/.secrets``.
bugfixes:
  - With ``-i host,``, the secrets directory is ``.secrets`` in the working directory. If an earlier release has written ``None/.secrets``, move it there.
