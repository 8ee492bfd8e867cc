# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests without machines that need root or Debian's programs, such as HAProxy and ZooKeeper."""

from ansible.plugins.loader import init_plugin_loader

# Before anything of the collection is imported: templates find no filter of one that came another way.
init_plugin_loader([])
