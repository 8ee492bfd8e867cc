---
release_summary: |
  This release breaks some things. Each entry below has its gain and its step. ``docs/porting.md`` has the commands of the upgrade, and names each restart.
  Going back to 1.5.0 works, and that page has the steps.
  Most clusters meet one of these:

  - A cluster has passwords and TLS by default, so that nobody without a login runs a job. If yours runs open, run ``secure``, or set
    ``aurora_cluster_security`` to ``none``. Until then, ``site`` stops before any change.
  - A cluster with ``tls`` gets a proxy that encrypts the clients' logins. Open port 8443 to your clients.
  - In a secured cluster, reading jobs needs a login, so that no task sees the code of another. Give your tools any login.
  - Some failures no longer pass for a success: a filter that got half its input, a failed ``aurora task run``, and an update with a slow health check.
    Check the scripts and jobs that these entries describe.
  - The names that had a deprecation warning in 1.5.0 are removed, so each thing has one name. Use their replacements.
