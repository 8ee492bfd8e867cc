---
bugfixes:
  - A package that a component newly needs is installed before the component restarts. The upgrade of a secured cluster from 0.4 left Prometheus
    without ``python3-bcrypt``, so Prometheus did not start. The plan no longer calls such a component ``new``.
  - aurora_scheduler - an ``aurora_scheduler_java_home`` without ``bin/java`` is refused before anything changes, unless a package in
    ``aurora_scheduler_package_dependencies`` brings Java.
