# SPDX-License-Identifier: GPL-3.0-or-later
"""`make long-states`: three members in each order of the inventory, also with expired certificates, and many groups of five.

ZooKeeper's groups also meet a wrong clock.
"""

from __future__ import annotations

import sys

from ensembles import rules, truth

faults = []
for component, wrong_clock in [*((name, False) for name in truth.KINDS), (truth.ZOOKEEPER, True)]:
    worlds = truth.list_worlds(component, 3, every_order=not wrong_clock, wrong_clock=wrong_clock)
    worlds |= truth.list_worlds(component, 5, sample=1000, wrong_clock=wrong_clock)
    worlds |= {} if wrong_clock else truth.list_expired_worlds(component, every_order=True)
    found = rules.list_faults(worlds)
    print(*found, f"{component}: {len(worlds)} states, {len(found)} broken rules", sep="\n")
    faults += found
sys.exit(bool(faults))
