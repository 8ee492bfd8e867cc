---
minor_changes:
  - A key in ``<role>_options`` stays valid when a later release adds a variable for it, unless the inventory sets both. ``zookeeper_options`` now
    accepts ``tickTime``, ``initLimit`` and ``syncLimit``.
