#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
version_added: 3.0.0
short_description: (internal) Plan the changes of a playbook
description:
  - Compares the gathered facts with the inventory. It runs on the controller, and changes no machine.
options:
  step:
    description:
      - V(begin) deletes O(file).
      - V(make) gives the play's hosts the plan as a fact, and returns what must precede the first change.
      - V(conclude) warns of protections that the cluster lacks, and returns C(is_pending), whether C(site) has work to do.
    type: str
    choices: [begin, make, conclude]
    required: true
  file:
    description: Where to write the plan as JSON. V(make) writes a refused plan, and V(conclude) any other.
    type: path
  components:
    description: The components to plan.
    type: list
    elements: str
    default: []
  operation:
    description: The operation, which may change a daemon's identity.
    type: str
    default: ""
  recover:
    description: A C(Request) of C(plugin_utils/_plan/recovery_terms.py).
    type: dict
    default: {}
  changes:
    description: Whether the run changes something. By default, the plan decides.
    type: bool
  restart:
    description: Whether the members restart as they are.
    type: bool
    default: false
  gone:
    description: Whether the leaving members of a resize are gone.
    type: bool
    default: false
  writes_hosts:
    description: Whether the run writes hosts files or changes the agents' login. The plan then refuses to cut off a working agent.
    type: bool
    default: false
  tagged:
    description: Whether O(writes_hosts) holds only if the tags of C(site) select that play.
    type: bool
    default: false
  planned:
    description: Whether the plan is carried out. Otherwise nothing in it is refused.
    type: bool
    default: true
  configures:
    description: Whether the run writes settings, for which it needs the teams' passwords.
    type: bool
    default: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Plan the changes of ZooKeeper
  aurora.cluster.cluster_plan:
    step: make
    components: [zookeeper]
"""

RETURN = r"""
locks:
  description: Whether the run must take the lock.
  returned: by the step V(make)
  type: bool
refusals:
  description: Why the run must stop.
  returned: by the step V(make)
  type: list
  elements: str
team_writers:
  description: The components whose files get the teams' passwords.
  returned: by the step V(make)
  type: list
  elements: str
"""
