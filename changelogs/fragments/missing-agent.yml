---
bugfixes:
  - site - if the inventory lacks an agent that runs tasks, the run refuses to take that agent out of the firewalls and hosts files. One unreadable
    inventory source shut its agents out, and the run reported a healthy cluster. ``rotate`` and ``secure`` refuse too.
    See ``docs/operations/agents.md``.
