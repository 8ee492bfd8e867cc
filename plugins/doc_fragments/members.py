# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options of the modules that call the leading master and the leading scheduler. Each module says which it requires."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  masters:
    description: The Mesos masters, as returned by the filter P(aurora.cluster.members#filter).
    type: list
    elements: dict
    suboptions: &member
      host:
        description: The member's host name or address.
        type: str
        required: true
      ports:
        description: Its ports. The first is the port of its HTTP interface.
        type: list
        elements: int
        required: true
      library_port:
        description: The port of a scheduler's Mesos library, if the library has its own port.
        type: int
      proxy_port:
        description: The port of a scheduler's proxy. A login from another machine goes only there.
        type: int
  schedulers:
    description: The Aurora schedulers, as returned by the filter P(aurora.cluster.members#filter).
    type: list
    elements: dict
    suboptions: *member
"""
