---
release_summary: |
  This release has only fixes. Install it soon: 2.0.0 sends the operator's password over the network unencrypted.
  If you have your own firewall, open port 8443 between the machines first. ``docs/porting.md`` has the commands of the upgrade, and names each restart.
