---
minor_changes:
  - site, plan, status - the comparison of the firewalls takes less of the controller's time.
