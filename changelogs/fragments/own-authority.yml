---
bugfixes:
  - Preflight tries your own authority with a trial certificate, and refuses one that cannot sign for a machine. Certificates copy the authority's key
    identifier, so authorities from Go or GnuTLS work.
  - An authority from a plain ``openssl req -x509`` works on Debian 13.
  - A full disk or a killed run while the authority is generated no longer blocks the next run.
