---
breaking_changes:
  - Job files, ``clusters.json``, ``.netrc``, ``cloudstack.ini``, the embedded scheduler's settings, public keys, and lists of hosts or checksums are no
    longer read in UTF-16 or UTF-32. Save them as UTF-8. A job file can still declare its encoding, as in Python. Secrets and backups are read as before.
bugfixes:
  - A Latin-1 letter in a comment of ``~/.netrc`` no longer stops the calls to Exoscale, or the download of ``aurora_scheduler_release`` from your own server.
  - With such a comment, the clients now accept a password in UTF-8 that has letters outside of ASCII.
