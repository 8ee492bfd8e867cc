---
minor_changes:
  - The level ``tls`` works on machines that have only a DNS name. Their certificates include the address to which the name resolves.
