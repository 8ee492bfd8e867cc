# SPDX-License-Identifier: GPL-3.0-or-later
"""A pretended cluster whose playbooks are run as a person runs them."""

from __future__ import annotations

import re
from subprocess import DEVNULL, CompletedProcess, check_output

from layouts import inventories
from layouts.inventories import Layout
from layouts.pretend import Machines
from layouts.runs import Run

# Errors that a playbook, a plugin or a module of ours ends with in its own words.
OURS = re.compile(r"^\[ERROR\]: Task failed: (Action|Module) failed: ")
# Python's and Jinja's words in such a message; of a KeyError only the key is left.
CRASH = re.compile(
    r"unknown error|has no attribute|object does not|object is not|is undefined|Traceback|unhashable|NoneType|unexpected keyword"
    r"|[a-z]\w*Error\b|failed: '\w*'$"
)


def crashes(said: str) -> list[str]:
    """Return the errors that tell a user nothing."""
    errors = [line for line in said.splitlines() if line.startswith("[ERROR]")]
    return [line for line in errors if not OURS.match(line) or CRASH.search(line)]


class Cluster:
    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.addresses = inventories.addresses(layout)
        names = (
            {f"{name}.example.org": address for name, address in self.addresses.items()}
            if layout.names == "DNS names"
            else {}
        )
        self.machines = Machines(self.addresses, names)
        self.home = self.machines.directory / "home"
        self.inventory = inventories.write(layout, self.home)
        self.environment = {"ANSIBLE_STRATEGY": layout.strategy, "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "true"}
        if layout.injection == "facts are no variables":
            self.environment["ANSIBLE_INJECT_FACT_VARS"] = "false"
        if layout.facts == "fact cache":
            self.environment |= {
                "ANSIBLE_CACHE_PLUGIN": "jsonfile",
                "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(self.home / "facts"),
            }

    def remove(self) -> None:
        self.machines.remove()

    def play(self, playbook: str, run: Run, *options: str) -> CompletedProcess:
        agents = [
            name for name, components in inventories.PLACES[self.layout.places].items() if "mesos_slave" in components
        ]
        backups = sorted(self.home.glob("backups/*"))
        arguments = run.arguments.replace("AGENT", (agents or ["none"])[-1]).replace(
            "NEWEST", str((backups or ["none"])[-1])
        )
        if self.layout.security != "none":
            arguments += f" {run.secured}"
        return self.machines.play(
            self.inventory, f"aurora.cluster.{playbook}", *arguments.split(), *options, **self.environment
        )

    def run_command(self, host: str, command: str) -> str:
        """Run a command on a machine, and return its output."""
        ssh = [str(self.machines.directory / "stand_in.py"), "-o", "User=root", self.addresses[host], command]
        return check_output(ssh, env=self.machines.make_environment(), stdin=DEVNULL, text=True)
