---
bugfixes:
  - cluster_monitoring - ``DaemonDoesNotAnswer`` keeps firing for a daemon in a crash loop. The alert ends after 1 to 2 minutes without a failure.
