# SPDX-License-Identifier: GPL-3.0-or-later
"""`thermos`: the tasks of this agent on the command line."""

import argparse
import os
import signal
import sys

from ..common import shell
from .records import tasks

COMMANDS = {
    "status": "print one line for each task: its id, state, user and processes",
    "completion": "print the script for Bash completion",
}
EXAMPLES = """examples:
  sudo thermos status
  sudo thermos status --mesos-root /srv/mesos"""


def make_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="thermos",
        description="Show the running and ended Aurora tasks of this agent, from the files of their executors.",
        epilog=EXAMPLES,
        formatter_class=argparse.RawTextHelpFormatter,
        allow_abbrev=False,
    )
    root = os.environ.get("MESOS_ROOT", "/var/lib/mesos")
    said = "the agent's work_dir (default: $MESOS_ROOT, or /var/lib/mesos)"
    parser.add_argument("--mesos-root", default=root, metavar="DIRECTORY", help=said)

    def check_command(word: str) -> str:
        if word not in COMMANDS:
            parser.error(f"unknown command {word}{shell.suggest(word, COMMANDS)}")
        return word

    said = "\n".join(f"{name}: {text}" for name, text in COMMANDS.items())
    parser.add_argument("command", type=check_command, choices=[*COMMANDS], help=said)
    return parser


def main() -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # who reads may have read enough
    parser = make_parser()
    shell.answer_bash(parser)
    if not sys.argv[1:]:
        parser.print_help()
        sys.exit(2)
    given = parser.parse_args()
    if given.command == "completion":
        print(shell.SCRIPT)
        return
    for task_id, (_run, task) in tasks(given.mesos_root).items():
        print(task_id, task["state"], task["user"], *(f"{p['name']}:{p['state']}" for p in task["processes"]), sep="\t")
