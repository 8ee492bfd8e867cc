# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of Aurora's first client, of 2014, as today's: `aurora create KEY FILE` is `aurora job create KEY FILE`."""

import re
import shlex

from ..exit_codes import BAD_COMMAND, BAD_PARAMETER, Exit, tell

COMMANDS = {
    "cancel_update": "update abort",
    "create": "job create",
    "diff": "job diff",
    "get_quota": "quota get",
    "inspect": "job inspect",
    "kill": "job kill",
    "killall": "job killall",
    "list_jobs": "job list",
    "open": "job open",
    "restart": "job restart",
    "run": "task run",
    "ssh": "task ssh",
    "start_cron": "cron start",
    "status": "job status",
    "update": "update start",
}
# Its options and today's, with a value and without; an empty name is one without an effect today.
WITH_VALUE = {
    "-E": "--bind",
    "-L": "--tunnels",
    "-t": "--threads",
    "--cluster": "--cluster",
    "--disable_all_hooks_reason": "--skip-hooks",
    "--env": "",
    "--max_per_shard_failures": "--max-per-instance-failures",
    "--restart_threshold": "",
    "--shards": "--shards",
    "--updater_health_check_interval_seconds": "--healthcheck-interval-seconds",
    "--user": "--ssh-user",
}
FLAGS = {"-e": "--executor-sandbox", "-j": "--read-json", "--json": "--read-json", "-o": "--open-browser", "-q": ""}
FLAGS |= {"--force": "", "--local": "", "--pretty": "", "-v": "--verbose"}
TODAYS_FLAGS = {"-h", "--bypass-leader-redirect", "--executor-sandbox", "--help", "--no-batching", "--open-browser"}
TODAYS_FLAGS |= {"--raw", "--read-json", "--strict", "--verbose", "--wait", "--write-json"}
REST = ("run", "ssh")  # have a command for the agent behind the job
BY_ROLE = ("get_quota", "list_jobs")
WITH_CONFIG = ("kill", "killall", "restart", "start_cron")  # which may name a file for its hooks


def taken_apart(given: list[str], rest: bool) -> tuple[list[str], dict[str, str], list[str]]:
    """Return (words, options about the job, all other options as today has them)."""
    words, about, options = list[str](), dict[str, str](), list[str]()
    left = iter(given)
    for word in left:
        name, equals, value = word.partition("=")
        dashed = name[:2] + name[2:].replace("_", "-")
        if not word.startswith("-") or (rest and words):
            words.append(word)
        elif name in FLAGS or dashed in TODAYS_FLAGS:
            options += [FLAGS.get(name, dashed)] if FLAGS.get(name, dashed) else []
        else:
            found, value = WITH_VALUE.get(name, dashed), value if equals else next(left, "")
            if found in ("--cluster", "--shards"):
                about[found] = value
            elif found:
                options.append(f"{found}={value}")
    return words, about, options


def is_first(given: list[str]) -> bool:
    """Return whether this is a command of 2014. `update` is one where a job's key follows and not `start` or the like."""
    if not given or given[0] not in COMMANDS:
        return False
    return given[0] != "update" or (not re.fullmatch(r"[a-z]+|-h|--help", "".join(given[1:2])) and len(given) > 1)


def today(given: list[str]) -> list[str]:
    """Return the command line as it is typed today, and say so where that is another one."""
    if not is_first(given):
        return given
    first, more = given[0], given[1:]
    if first == "list_jobs" and {"-c", "--show-cron"} & {*more}:
        raise Exit(
            BAD_COMMAND,
            "aurora list_jobs --show-cron is not supported: run `aurora cron show CLUSTER/ROLE/ENV/NAME` for each job",
        )
    words, about, options = taken_apart(more, first in REST)
    if words and (cluster := about.get("--cluster")) and first in BY_ROLE and "/" not in words[0]:
        words[0] = f"{cluster}/{words[0]}"
    if about.get("--shards") == "":
        raise Exit(BAD_PARAMETER, "--shards must not be empty")
    if words and (instances := about.get("--shards")):
        words[0] += f"/{instances}"
    if first == "ssh" and len(words) > 1:
        words = [f"{words[0]}/{words[1]}", *([f"--command={' '.join(words[2:])}"] if words[2:] else [])]
    elif first == "run":
        words = [*words[:1], *([" ".join(words[1:])] if words[1:] else [])]
    elif first in WITH_CONFIG and len(words) == 2:
        words[1] = f"--config={words[1]}"
    elif first == "cancel_update":
        words = words[:1]
    if first == "update":
        options.append("--wait")  # as it did
    made = [*COMMANDS[first].split(), *words, *options]
    tell(f"aurora {first} is a legacy command. The current equivalent is: aurora {shlex.join(made)}")
    return made
