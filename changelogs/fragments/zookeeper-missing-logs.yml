---
bugfixes:
  - zookeeper - a run refuses to start most servers with an empty ``zookeeper_data_log_dir``. They lost all changes since their last snapshot.
