---
security_fixes:
  - After an interrupted or limited upgrade from 1.5, a run no longer removes the proxy, the login for reading or the observer's login from a machine that has
    it. Clients get the proxy's address when all schedulers have the proxy.
  - firewall role - in your own play, a cluster that runs without passwords and names no level gets the rules of ``none``. It got those of ``tls``, which
    opened its observers to ``firewall_team_cidrs``, and took the scheduler's port out of a public range.
bugfixes:
  - The playbook ``secure`` ends with the firewall's rules of the new level. It left them to the next ``site``.
  - mesos_slave role - the entry point ``health`` finds the observer of a cluster that runs without passwords and names no level.
