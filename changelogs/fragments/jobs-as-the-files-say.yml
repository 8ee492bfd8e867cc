---
bugfixes:
  - Aurora clients - host names in ``~/.netrc`` and ``clusters.json`` match in any case. A capital letter in a scheduler's name locked the clients out.
  - Aurora clients - an SLA policy without ``duration_secs`` has the default of 1800 seconds again.
