---
bugfixes:
  - A secured cluster deploys on the servers of ``aurora_cluster_zookeeper``. The run failed if the inventory had no group ``zookeeper``.
