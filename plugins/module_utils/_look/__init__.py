# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspect a machine, so that a run can plan its changes.

On the machines: fetch.py sends HTTP requests with the machine's credentials, and ask.py queries a daemon's role and health.
unit.py queries systemd, and look.py reads what is deployed. component.py puts the answers together.

On the controller (plugin_utils/_plan): states.py turns the wanted and the observed state into one state per machine and component.
It uses difference.py and identity.py for a single member, and new_members.py and resize.py for membership changes. table.py prints the plan.
"""
