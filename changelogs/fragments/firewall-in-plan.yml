---
bugfixes:
  - plan, status - show when ``site`` would install, change or start the firewall. ``plan_detailed_exitcode`` counts that as a pending change.
    A cluster whose installed firewall is not loaded is unhealthy.
