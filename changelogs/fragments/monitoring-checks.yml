---
bugfixes:
  - cluster_monitoring - values from a vault now reach Alertmanager decrypted.
  - cluster_monitoring - ``amtool`` checks a receiver before it is deployed, and the run fails if Alertmanager or the exporter does not start.
