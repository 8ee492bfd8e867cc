---
security_fixes:
  - >-
    The firewall no longer opens an observer's port to the teams before ``secure`` has given that observer its login and TLS.
  - >-
    The scheduler's proxy allows 100 requests at a time from each address, so stalled uploads from one address cannot block the upstream scheduler there.
