---
bugfixes:
  - firewall - in a slow run, a machine could load new rules after its rollback had passed. Rules that locked the controller out then stayed.
