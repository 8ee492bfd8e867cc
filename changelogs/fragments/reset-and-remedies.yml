---
bugfixes:
  - >-
    reset - ``reset_data`` no longer deletes the files of a mount inside a data directory, or the scheduler's backups in such a directory.
    It now deletes the data if the data directory is a symbolic link. The plan shows that a package on hold stays.
  - monitoring - ``email_configs`` and ``webhook_configs`` in ``cluster_monitoring_receiver`` are added to ``cluster_monitoring_alerts_to``.
  - brief - ``debug`` with ``var=item`` shows the item instead of ``{}``.
  - reset - also ends the tasks of an agent that is stopped.
  - update_machines - starts a stopped daemon after the update instead of failing, and names the remedy if an apt source has changed its origin or label.
