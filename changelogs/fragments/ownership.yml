---
bugfixes:
  - reset, monitoring_absent - remove only what the collection installed. A Prometheus, ZooKeeper or unit of your own with the same name stays with its
    data, and the plan names it. Each machine keeps a record in ``/var/lib/aurora-cluster-installed``.
  - site, monitoring - a first installation no longer overwrites a unit or file of your own, such as ``cluster-exporter.service`` or
    ``/etc/aurora/clusters.json``. The plan refuses the run and names the file.
  - remove, firewall - the drop-in directories of removed units no longer stay on the machine.
  - Prometheus, the Aurora scheduler and the firewall now start on machines whose sudo sets umask 077, or has no ``sbin`` in its path.
