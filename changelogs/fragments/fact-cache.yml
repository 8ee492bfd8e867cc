---
minor_changes:
  - Runs with a fact cache are faster, because the collection's facts no longer carry Ansible's tags.
bugfixes:
  - zookeeper_info - report a server that times out as ``silent`` on Python 3.9 too, instead of ``down``.
