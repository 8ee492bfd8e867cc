# SPDX-License-Identifier: GPL-3.0-or-later
"""The check of an inventory, as playbooks/preflight.yml does it, but without a start of Ansible: 30 ms instead of 1.5 s."""

from __future__ import annotations

import copy
import functools
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import yaml
from ansible import context
from ansible.cli.playbook import PlaybookCLI
from ansible.parsing.vault import VaultSecretsContext
from ansible.template import Templar, trust_as_template
from ansible.utils.context_objects import CLIArgs
from ansible.utils.vars import load_extra_vars, load_options_vars
from ansible.vars.hostvars import HostVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import checks
from preflight import ROOT, sound_inventory


@dataclass
class Checked:
    """A line for each problem of an inventory, and the warnings."""

    problems: list[str]
    warnings: list[str]


@functools.cache
def expression() -> str:
    """Return the template that gives the playbook its problems."""
    play = yaml.safe_load((ROOT / "playbooks/plays/preflight.yml").read_text(encoding="utf-8"))[0]
    return play["tasks"][0]["block"][0]["vars"]["_run_problems"]


def set_command_line(monkeypatch, options) -> None:
    monkeypatch.setattr(context, "CLIARGS", CLIArgs.from_options(options))


def check(
    monkeypatch, inventory: Path | str, *arguments: str, playbook: str = "playbooks/preflight.yml", imported: str = "{}"
) -> Checked:
    """Return what the check finds in an inventory. The arguments are those of ansible-playbook. imported: the vars of an import, as YAML."""
    warnings: list[str] = []
    monkeypatch.chdir(ROOT)
    monkeypatch.setattr(checks, "warn", warnings.append)
    # Ansible keeps the first command line, its variables and its passwords for as long as a process lives.
    monkeypatch.setattr(context, "_init_global_context", lambda options: set_command_line(monkeypatch, options))
    monkeypatch.setattr(load_extra_vars, "extra_vars", None, raising=False)
    monkeypatch.setattr(load_options_vars, "options_vars", None, raising=False)
    monkeypatch.setattr(VaultSecretsContext, "_current", None)
    command = PlaybookCLI(["ansible-playbook", "-i", str(inventory), *arguments, playbook])
    command.parse()
    loader, hosts, variables = command._play_prereqs()
    HostVars(hosts, variables, loader)
    chosen = [host.name for host in command.get_host_list(hosts, context.CLIARGS["subset"])]
    known = {**variables.get_vars(host=hosts.get_host(chosen[0])), "ansible_play_hosts_all": chosen}
    known |= loader.load(trust_as_template(imported))
    return Checked(Templar(loader, variables=known).template(trust_as_template(expression())), warnings)


def check_in(monkeypatch, directory: Path) -> Callable[..., Checked]:
    """Return a function that checks the sound inventory after a change of its groups, and writes it to this directory."""

    def run(change=None, *arguments: str, **options) -> Checked:
        inventory = copy.deepcopy(sound_inventory())
        if change:
            change(inventory["all"]["children"]["aurora_cluster"]["children"])
        file = directory / "inventory.yml"
        file.write_text(yaml.safe_dump(inventory), encoding="utf-8")
        return check(monkeypatch, file, *arguments, **options)

    return run
