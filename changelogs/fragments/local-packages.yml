---
minor_changes:
  - instances_local - add ``instances_local_packages``, the Debian packages that new machines have from the start.
