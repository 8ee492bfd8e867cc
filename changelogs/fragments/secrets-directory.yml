---
breaking_changes:
  - A new cluster is refused if ``.secrets`` beside its inventory belongs to another inventory, so that staging no longer gets production's passwords. Set
    ``aurora_cluster_secrets_directory`` to another directory, or to the same one to share it. Running clusters are not refused.
  - With ``-i host,``, the secrets directory is ``.secrets`` in the working directory, and no longer the misnamed ``None/.secrets``. Move your secrets there.
minor_changes:
  - Generated certificates also have the names from ``hosts_domain``, ``hosts_aliases`` and the ``*_hostname`` variables. A certificate that lacks one is
    issued again, and its daemons restart. For your own certificates, without ``ca.key``, or with read-only secrets, preflight only warns.
  - Each new set of ``make up`` has its own secrets, in ``/var/lib/aurora-cluster/NAME/secrets``, which ``make down`` removes. An existing set keeps
    ``inventory/.secrets``.
  - With the clouds' sample inventories, a new cluster of ``CLUSTER=blue`` has its own secrets, in ``.secrets-blue``. A secured cluster keeps ``.secrets``.
    Copy ``aurora_cluster_secrets_directory`` and ``keeps_shared_secrets`` from the sample's ``cloud.yml`` into your copy.
