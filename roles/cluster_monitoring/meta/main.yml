---
galaxy_info:
  author: The aurora.cluster authors
  description: Prometheus monitoring for an Apache Mesos and Apache Aurora cluster, with alerts and graphs
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
dependencies: []
