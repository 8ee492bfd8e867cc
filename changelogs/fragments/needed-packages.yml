---
bugfixes:
  - A package that a component newly needs is installed before the component restarts. The upgrade of a secured cluster from 0.4 left Prometheus
    without ``python3-bcrypt``, so Prometheus did not start. The plan no longer calls such a component ``new``.
