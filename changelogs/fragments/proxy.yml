---
bugfixes:
  - The scheduler's proxy needs no temporary files. Large jobs failed with HTTP 500 if ``/tmp`` was full or had been emptied.
  - The scheduler's proxy no longer passes half an answer of the upstream scheduler as a whole one, so the client retries after a failover.
  - The upstream scheduler answers a large call with its redirect, or refuses its password. The proxy often returned HTTP 502 instead.
  - The load balancer can be reloaded after ``/tmp`` has been emptied. The upgrade reloads it, and does not restart it.
  - >-
    Debian's ``nginx.service`` stays off after ``reset`` and a later update of nginx, because ``reset`` keeps its mask. ``site`` also protects a
    scheduler's machine that 2.0.0 has reset. If that machine has no scheduler any more, or an update has already enabled the unit, run
    ``systemctl mask --now nginx`` there, unless you use it.
  - The plan sees when root's login in ``~/.netrc`` is gone or changed, and ``site`` restores it.
security_fixes:
  - >-
    With ``sudo -E``, the operator's password went into the ``~/.netrc`` of the user who ran ``sudo``. ``site`` now writes it into root's home,
    and removes it from that user's file if it runs with ``sudo -E`` again. Run ``rotate`` if that user must not know the password.
  - The scheduler's proxy stores no upload. Anybody who reached port 8443 could fill ``/tmp``, even without a login.
