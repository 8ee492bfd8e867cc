---
security_fixes:
  - >-
    The upstream scheduler no longer writes its password for ZooKeeper to the journal at each start.
    If others can read your journals or their copies, run ``rotate`` after ``site``.
