---
bugfixes:
  - The scheduler's proxy needs no temporary files. Large jobs failed with HTTP 500 if ``/tmp`` was full or had been emptied.
  - The scheduler's proxy no longer passes half an answer of the upstream scheduler as a whole one, so the client retries after a failover.
security_fixes:
  - The scheduler's proxy stores no upload. Anybody who reached port 8443 could fill ``/tmp``, even without a login.
