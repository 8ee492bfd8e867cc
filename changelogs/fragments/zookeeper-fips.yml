---
bugfixes:
  - A secured ensemble works with ZooKeeper 3.9.4 and later, whose FIPS mode refuses the members' login. The members of a secured ensemble restart once,
    one after another. Older releases of ZooKeeper keep their settings. The members' lines in the journal now have the tag ``sh``, so select them by unit.
