#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: status_info
version_added: 3.0.0
short_description: (internal) Gather what the status needs besides each machine's facts
description:
  - Takes members and routes from the inventory, and returns the results of the modules that it calls. It changes no machine.
options:
  step:
    description:
      - V(cluster) calls M(aurora.cluster.cluster_state).
      - V(routes) calls M(aurora.cluster.route_info) if there are routes.
      - V(outage) calls M(aurora.cluster.outage_info) for the play's machines, and for this machine's units that do not serve.
      - V(ensembles) calls that module only for the members of the ensembles.
      - V(begin) deletes O(file), and V(write) writes the status there.
    type: str
    choices: [cluster, routes, outage, ensembles, begin, write]
    required: true
  file:
    description: The JSON file on the controller.
    type: path
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Ask one machine about all daemons
  aurora.cluster.status_info:
    step: cluster
  run_once: true
"""
