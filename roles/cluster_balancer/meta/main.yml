---
galaxy_info:
  author: The aurora.cluster authors
  description: A load balancer that gives Aurora jobs an address, with HAProxy
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
dependencies: []
