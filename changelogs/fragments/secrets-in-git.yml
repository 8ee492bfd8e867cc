---
minor_changes:
  - >-
    Each file in the secrets directory may be encrypted with Ansible Vault. With ``aurora_cluster_secrets_encrypted: true``, new secrets are encrypted,
    and the directory can be in git.
  - A run says when it creates secrets, and ``site`` ends with the user name and the place of its password.
