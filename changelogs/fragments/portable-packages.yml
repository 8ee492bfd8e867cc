---
bugfixes:
  - >-
    The package ``mesos`` has the new revision ``1.11.0-4``, which starts on Debian 12 even if it was built on a newer system. The build fails if a
    compiled file needs a library or a symbol version that Debian 12 lacks. Run ``aurora.cluster.packages`` before ``aurora.cluster.site``.
