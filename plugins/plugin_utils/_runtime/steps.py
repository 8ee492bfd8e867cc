# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A step that the operator is advised to take. It is data until it is printed, with a command that a shell runs as it is."""

from __future__ import annotations

import os
import shlex
from dataclasses import dataclass, field

from ansible import constants, context

# The options of this command that the next command needs too, by Ansible's name for them.
REPEATED = {
    "remote_user": "--user",
    "private_key_file": "--private-key",
    "vault_ids": "--vault-id",
    "vault_password_files": "--vault-password-file",
    "become_password_file": "--become-password-file",
    "connection_password_file": "--connection-password-file",
    "ask_vault_pass": "--ask-vault-pass",
    "ask_pass": "--ask-pass",
    "become_ask_pass": "--ask-become-pass",
}
# Ansible refuses both options together, but one of them can come from ansible.cfg.
ASKED_INSTEAD = {"become_password_file": "become_ask_pass", "connection_password_file": "ask_pass"}
# These are never printed, because they can hold a password.
WITHHELD = {
    "ssh_common_args": "--ssh-common-args",
    "ssh_extra_args": "--ssh-extra-args",
    "sftp_extra_args": "--sftp-extra-args",
    "scp_extra_args": "--scp-extra-args",
}
# These variables of the environment select the cluster too, and may have been set only for this command.
SELECTORS = ("ANSIBLE_CONFIG", "ANSIBLE_INVENTORY", "CLUSTER", "CLOUDSTACK_CONFIG", "CLOUDSTACK_REGION")


def list_repeated_options() -> list[str]:
    """Return this command's options that select the cluster and log in. Of -e, only files are repeated, because a value may be a password."""
    words = []
    sources = list(context.CLIARGS.get("inventory") or ())
    for source in sources if sources != list(constants.DEFAULT_HOST_LIST) else []:
        words += ["-i", source]
    for given in context.CLIARGS.get("extra_vars") or ():
        if given.startswith("@"):
            words += ["-e", given]
    for name, option in REPEATED.items():
        values = context.CLIARGS.get(name) or ()
        if values is True:
            words.append(option)
            continue
        if name in ASKED_INSTEAD and context.CLIARGS.get(ASKED_INSTEAD[name]):
            continue
        for value in [values] if isinstance(values, str) else values:
            words += [option, value]
    method = context.CLIARGS.get("become_method")
    if method and method != constants.DEFAULT_BECOME_METHOD:
        words += ["--become-method", method]
    return words


def name_withheld_options() -> str:
    """Return the names of this command's options that the next command may need, but does not repeat; or ""."""
    options = [option for name, option in WITHHELD.items() if context.CLIARGS.get(name)]
    if any(not given.startswith("@") for given in context.CLIARGS.get("extra_vars") or ()):
        options.append("-e values")
    return " and ".join(options)


def join_command(playbook: str, *more: str, **variables: str) -> str:
    return _join_words([f"aurora.cluster.{playbook}", *more], variables)


def _join_words(arguments: list[str], variables: dict[str, str]) -> str:
    words = ["ansible-playbook", *list_repeated_options(), *arguments]
    if selectors := [f"{name}={os.environ[name]}" for name in SELECTORS if os.environ.get(name)]:
        words = ["env", *selectors, *words]  # also works behind sudo, and with a quoted value
    for name, value in variables.items():
        words += ["-e", f"{name}={shlex.quote(value)}"]  # Ansible splits the value at blanks once more
    return shlex.join(words)


def write_command(playbook: str, *more: str, **variables: str) -> str:
    """Return the end of a message. Nothing follows the command, so that it can be copied."""
    command = f"Run: {join_command(playbook, *more, **variables)}"
    if withheld := name_withheld_options():
        lack = f"The command lacks this run's {withheld}, which can hold a password."
        return f"{lack} Add again what selects the cluster or logs in.\n  {command}"
    return command


def repeat_command(**variables: str) -> str:
    """Return the end of a message, with this run's command and more variables."""
    arguments = list(context.CLIARGS.get("args") or ())
    if limit := context.CLIARGS.get("subset"):
        arguments += ["--limit", limit]
    for name, option in (("tags", "--tags"), ("skip_tags", "--skip-tags")):
        if (tags := sorted(context.CLIARGS.get(name) or ())) not in ([], ["all"]):
            arguments += [option, ",".join(tags)]
    command = f"Run: {_join_words(arguments, variables)}"
    if withheld := name_withheld_options():
        return f"The command lacks this run's {withheld}, which can hold a password. Add them again.\n  {command}"
    return command


def quote_command(playbook: str) -> str:
    """Return a command for the middle of a sentence."""
    withheld = name_withheld_options()
    return f"`{join_command(playbook)}`" + (f" (add this run's {withheld} again)" if withheld else "")


@dataclass
class Step:
    """A playbook to run, something to do to a unit by hand, or only words."""

    text: str
    playbook: str = ""
    variables: dict[str, str] = field(default_factory=dict)
    hosts: list[str] = field(default_factory=list)  # for --limit, or where to run systemctl
    systemctl: str = ""  # a verb and a unit

    def __str__(self) -> str:
        if self.systemctl:
            return f"{self.text} run systemctl {self.systemctl} on {', '.join(self.hosts)}."
        if self.playbook:
            limit = ["--limit", ",".join(self.hosts)] if self.hosts else []
            return f"{self.text} {write_command(self.playbook, *limit, **self.variables)}"
        return self.text
