#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_check
version_added: 3.0.0
short_description: (internal) Check the running cluster at the end of a run
description:
  - Serves the playbook C(verify). It changes nothing.
options:
  step:
    description:
      - V(daemons) polls all daemons until the cluster is healthy. V(units) waits until the host's units run and listen.
      - V(report) shows the verdict, the web interfaces and notes, from the registered result of V(daemons).
    type: str
    choices: [daemons, units, report]
    required: true
  components:
    description: The components to check, if not all. Such a run has no verdict.
    type: list
    elements: str
  gone:
    description: The machines that are no longer asked.
    type: list
    elements: str
    default: []
  unverified:
    description: The components whose units are not checked.
    type: list
    elements: str
    default: []
  allow_stale:
    description: Passed on to M(aurora.cluster.cluster_state).
    type: bool
    default: false
  election:
    description: The seconds to wait for an election.
    type: int
    default: 0
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Wait until every unit runs and listens
  aurora.cluster.cluster_check:
    step: units
"""

RETURN = r"""
silent:
  description: Daemon, host and unit of the first unhealthy daemons. The other keys are those of M(aurora.cluster.cluster_state).
  returned: by the step V(daemons)
  type: list
  elements: dict
"""
