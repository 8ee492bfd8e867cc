# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora`: its command line, as commands.json has it, and the function for each command."""

import argparse
import functools
import json
import pkgutil
from collections.abc import Callable
from typing import Any

from ... import VERSION
from . import first_client, uptime
from .command import Command
from .program import Commands, run, selection

# By name, so that a start loads only the module of its command.
COMMANDS = {
    "config list": "main:list_config",
    "cron deschedule": "cron:deschedule",
    "cron schedule": "cron:schedule",
    "cron show": "cron:show",
    "cron start": "cron:start",
    "job add": "jobs:add",
    "job create": "jobs:create",
    "job diff": "updates:diff",
    "job inspect": "jobs:inspect",
    "job kill": "jobs:kill",
    "job killall": "jobs:killall",
    "job list": "jobs:list_",
    "job open": "jobs:open_",
    "job restart": "restarts:restart",
    "job revert": "reverts:revert",
    "job run": "runs:run",
    "job status": "status:status",
    "quota get": "quota:get",
    "sla get-job-uptime": "uptime:job_uptime",
    "sla get-task-up-count": "uptime:task_up_count",
    "task logs": "logs:logs",
    "task run": "tasks:run",
    "task scp": "tasks:scp",
    "task ssh": "tasks:ssh",
    "task top": "top:top",
    "update abort": "updates:abort",
    "update info": "updates:info",
    "update list": "updates:list_",
    "update pause": "updates:pause",
    "update resume": "updates:resume",
    "update rollback": "updates:rollback",
    "update start": "updates:start",
    "update wait": "updates:wait",
    "version": "main:print_version",
}


def list_config(command: Command) -> None:
    print(f"jobs=[{', '.join(command.config('names'))}]")


def print_version(_command: Command) -> None:
    print(VERSION)


def start(title: str, given: argparse.Namespace) -> None:
    pkgutil.resolve_name(f"{__package__}.{COMMANDS[title]}")(Command(given))


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError
    return int(text)


def lines(text: str) -> int:
    if not text.strip().isdecimal():
        raise argparse.ArgumentTypeError(f"expected a number of lines, got {text}")
    return int(text)


def binding(text: str) -> tuple[str, str]:
    name, equals, value = text.partition("=")
    if not (name.strip() and equals):
        raise argparse.ArgumentTypeError(f"expected NAME=VALUE, got {text}")
    return name.strip(), value


def main() -> None:
    types: dict[str, Callable[[str], Any]] = {"number": int, "positive": positive, "binding": binding}
    types |= {"lines": lines, "selection": selection, "durations": uptime.durations, "percentiles": uptime.percentiles}
    table = json.loads(pkgutil.get_data(__package__, "commands.json") or b"")
    listed: Commands = {}
    known = {name: s | ({"type": types[s["type"]]} if "type" in s else {}) for name, s in table["arguments"].items()}
    for title, names in table["commands"].items():
        arguments = {name: known[name] for name in names + table["everywhere"]}
        listed[title] = functools.partial(start, title), arguments
    run("aurora", listed, first_client.today)
