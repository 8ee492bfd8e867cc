---
security_fixes:
  - >-
    roles - a daemon could become the owner of a directory of the system, such as with ``zookeeper_config_directory: /etc``, if the daemon's package
    had files there. This is now refused.
