---
galaxy_info:
  author: The aurora.cluster authors
  description: A firewall that admits only the cluster's machines and their administrators
  license: GPL-3.0-or-later
  min_ansible_version: "2.19"
dependencies: []
