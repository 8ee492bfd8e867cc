# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What all checks of the inventory share: the list of problems, and values that cannot be resolved."""

from __future__ import annotations

ALL_UNITS, TASKS = "all units", "tasks"


class Problems:
    """Problems in the order they were found, each with the hosts that share it."""

    def __init__(self, all_hosts=()):
        self._all_hosts = list(all_hosts)
        self._found = {}
        self._stoppers = {}

    def add(self, text, host=None, stops=""):
        """stops: what cannot run on the host because of this problem: a unit, ALL_UNITS or TASKS."""
        if stops:
            self._stoppers.setdefault((host, stops), []).append(text)
        hosts = self._found.setdefault(text, {})
        if host is not None:
            hosts[host] = None

    def list_stoppers(self, host, stopped):
        return self._stoppers.get((host, stopped), [])

    def lines(self):
        return ["%s%s" % (self._prefix(list(hosts)), text) for text, hosts in self._found.items()]

    def _prefix(self, hosts):
        if not hosts:
            return ""
        if len(hosts) == 1:
            return "host %s: " % hosts[0]
        if len(hosts) == len(self._all_hosts):
            return "all %d hosts: " % len(hosts)
        return "hosts %s: " % ", ".join(hosts)


def disagreement(group, variable, values, problems):
    if len(set(values.values())) > 1:
        problems.add(
            "group %s: members disagree on %s (%s): set one value for the whole group"
            % (group, variable, ", ".join("%s: %s" % item for item in values.items()))
        )
