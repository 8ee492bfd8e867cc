---
security_fixes:
  - With ``tls``, Mesos offers ciphers with forward secrecy for TLS 1.2. Modern clients could not connect to clusterd. Masters, agents and schedulers restart.
  - The embedded Mesos obeys ``LIBPROCESS_SSL_ENABLE_TLS_V1_2=false``.
minor_changes:
  - The package ``mesos`` names the licences of the libraries that it bundles.
