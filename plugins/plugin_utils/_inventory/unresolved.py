# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A variable that has no value before its role runs."""

from __future__ import annotations


class Unresolved:
    """A variable's value that cannot be resolved before its role runs, and the reason."""

    def __init__(self, reason="", unknown=(), encrypted=(), final=False):
        self.reason = reason  # Ansible's error message
        self.unknown = list(unknown)  # names it refers to that nothing sets
        self.encrypted = list(encrypted)  # encrypted variables it refers to, or itself
        self.final = final  # whether it stays unresolved even with role defaults, facts and the like
        self.facts = []  # facts it refers to that have not been gathered
        self.late = []  # names it refers to that only its role knows
        self.known = []  # candidates for what the unknown names were meant to be
