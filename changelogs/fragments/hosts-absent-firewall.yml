---
breaking_changes:
  - hosts_absent - it leaves the firewall alone. It used to open every port of a running cluster. To remove the rules, run ``firewall`` with
    ``firewall_enabled=false``.
