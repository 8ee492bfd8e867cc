---
bugfixes:
  - Playbooks work with Ansible's default ``inject_facts_as_vars``, also with a fact cache or with several playbooks in one command. Preflight took the
    fact ``aurora_cluster_zookeeper`` for the variable of that name, and refused the inventory.
  - Roles and playbooks no longer act on facts that a fact cache has kept from an earlier command, for example about machines outside ``--limit``.
  - firewall - with ``ansible_become`` in the inventory, rules that would lock out the controller are refused before they are loaded.
