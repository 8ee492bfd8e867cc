# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests without machines that need root or Debian's programs, such as HAProxy and ZooKeeper."""

from ansible.plugins.loader import init_plugin_loader
from ansible.utils.collection_loader import AnsibleCollectionConfig

# Before anything of the collection is imported: otherwise templates find none of its filters.
if not AnsibleCollectionConfig.collection_finder:  # tests/unit may be in the same run
    init_plugin_loader([])
