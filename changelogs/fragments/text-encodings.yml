---
breaking_changes:
  - Job files, ``clusters.json``, ``.netrc``, ``cloudstack.ini``, the embedded scheduler's settings, public keys, and lists of hosts or checksums are no
    longer read in UTF-16 or UTF-32, so no encoding is guessed. Save them as UTF-8. Secrets and backups are read as before.
  - A job file declares its encoding by the rules of Python 3, so the client reads it as Python does. If it is refused, put the ``coding:`` comment by
    itself on the first line, without a byte-order mark. Or remove the comment, and save the file as UTF-8.
bugfixes:
  - A Latin-1 letter in a comment of ``~/.netrc`` no longer stops the calls to Exoscale, or the download of ``aurora_scheduler_release`` from your own server.
  - client - a password in UTF-8 with letters outside of ASCII now works if a comment of ``~/.netrc`` has a Latin-1 letter.
