---
minor_changes:
  - aurora_scheduler - the proxy runs beside an nginx of yours. The role masks ``nginx.service`` only if it installs nginx.
