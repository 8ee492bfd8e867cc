#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: hold_back
version_added: 3.0.0
short_description: (internal) Keep the security of a running cluster as it is
description:
  - Finds the protections that a running cluster lacks, and that this run must not add. It changes no machine.
options:
  step:
    description:
      - V(choose) lists the machines that may be asked. V(ask) asks the delegate, unless the answers so far are enough.
      - V(decide) returns the facts of each machine, from the registered answers. V(record) gives the delegate its facts.
    type: str
    choices: [choose, ask, decide, record]
    required: true
  deploys:
    description: Whether the run deploys. Such a run does not keep an open cluster open.
    type: bool
    default: false
  brings:
    description: The components that get their new protections from this run.
    type: list
    elements: str
    default: []
  survey:
    description: The result of V(choose).
    type: dict
  results:
    description: For V(ask), its results so far.
    type: list
    elements: dict
    default: []
  timeout:
    description: The run's time limit in seconds. A machine that has exceeded it is recorded as silent.
    type: raw
  facts:
    description: The facts for V(record).
    type: dict
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Choose the machines to ask
  aurora.cluster.hold_back:
    step: choose
  register: survey
"""

RETURN = r"""
machines:
  description: The machines for V(ask), in order.
  returned: by the step V(choose)
  type: list
  elements: str
facts:
  description: The facts to record, by machine.
  returned: by the step V(decide)
  type: dict
"""
