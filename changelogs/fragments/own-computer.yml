---
minor_changes:
  - The clients install with ``pipx`` from a checkout, from the collection, or from the wheel that ``aurora.cluster.packages`` writes. They need no access
    to ZooKeeper. The new playbook ``aurora.cluster.client_settings`` writes a user's settings (docs/teams.md).
  - firewall, instances_cloudstack, instances_exoscale - ``<role>_team_cidrs`` opens only the ports that the clients need.
security_fixes:
  - With ``aurora_scheduler_tls_port``, the clients on ``devtools`` use that port. The clients never follow a redirect from TLS to plain HTTP with a password.
