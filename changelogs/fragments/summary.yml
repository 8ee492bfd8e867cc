---
release_summary: |
  Running tasks keep their old executor, whose last stop can still discard data, also in a drain.
  So after the upgrade, pause the source of each ``consumer | loader``, and then restart that job. ``docs/porting.md`` has the steps from 1.3.

  Upgrade from 1.3.0, because it has these faults:

  - A stopped pipeline such as ``consumer | loader`` could lose acknowledged messages, and the task's status did not say so.
  - A job that succeeded could lose the output that it sent through a filter, such as ``exec > >(sed …)``.
  - Where cloud-init manages ``/etc/hosts``, a reboot erased the cluster's names, and the cluster stayed down.
  - A daemon started beneath a data disk that was not mounted. An agent then registered again, and later came back without its tasks.
  - A power cut soon after a run could empty the firewall's rules, a backup, or an unpacked archive or image.
  - ``update_machines`` and ``drill`` could cost an ensemble its quorum, if a member's certificate had expired.
  - The proxy on ``aurora_scheduler_tls_port`` could answer every client with status 502, while ``status`` reported the cluster as healthy.
  - A route stayed at status 503 after somebody had deleted the znodes of its instances.
  - The stop of a task could hang on a busy agent with Debian 12.
