---
# Added after inventory_additions.yml. tests/test_operations.py shrinks the cluster with an inventory that lacks these members.
aurora_cluster:
  children:
    mesos_master:
      hosts:
        node2:
        Three.Example.org:
    aurora_scheduler:
      hosts:
        node2:
        Three.Example.org:
