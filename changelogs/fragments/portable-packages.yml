---
bugfixes:
  - >-
    packages - build Aurora's packages also if the collection was installed from a relative path, or into a home directory behind a symbolic link.
  - >-
    The package ``mesos`` has the new revision ``1.11.0-4``, which starts on Debian 12 even if it was built on a newer system. The build fails if a
    compiled file needs a library or a symbol version that Debian 12 lacks. Run ``aurora.cluster.packages`` before ``aurora.cluster.site``.
  - >-
    Preflight refuses an ``aarch64`` machine that would get the collection's Mesos package, which is only for amd64.
minor_changes:
  - >-
    packages - build on the first machine of ``devtools`` if the controller cannot build, for example without a compiler or dpkg.
    ``packages_build_machine`` names another machine. The controller does the downloads.
  - >-
    ``aurora_cluster_untested_systems: true`` admits machines with Ubuntu 24.04, with a warning in each run. The collection has not been tested there.
