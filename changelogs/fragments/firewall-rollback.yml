---
bugfixes:
  - firewall - in a slow run, a machine could load new rules after its rollback had passed. Rules that locked the controller out then stayed.
  - firewall - a run that outlasts ``firewall_undo_after`` names this variable and the remedy. It failed with only a message of systemd.
