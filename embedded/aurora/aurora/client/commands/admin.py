# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora-admin`: its command line, and what concerns the tasks of all jobs."""

import argparse
import functools
import json
import re
import shlex
from collections.abc import Callable
from typing import Any

from ...common.options import drop_library_flags
from ...common.states import TERMINAL
from ..client import Api
from ..clusters import entry_of
from ..exit_codes import BAD_PARAMETER, Exit, tell
from . import hosts, quota, recovery, safety, uptime
from .command import ACTIVE
from .program import Commands, run, selection
from .terminal import make_safe

Options = argparse.Namespace


def api_of(given: Options) -> Api:
    return Api(given.cluster, "Aurora Admin", given.bypass_leader_redirect)


def listed(text: str) -> list[str]:
    return re.findall(r"[^\s,]+", text)


def states_of(text: str | None) -> list[str]:
    states = listed(text or "")
    if unknown := {*states} - {*ACTIVE, *TERMINAL}:
        raise Exit(
            BAD_PARAMETER, f"Unknown state {', '.join(unknown)}; valid states: {', '.join([*ACTIVE, *TERMINAL])}"
        )
    return states


def filled(shown: dict[str, Any], match: re.Match[str]) -> str:
    return make_safe(str(shown.get(match[1], match[0])))


def query(api: Api, given: Options) -> None:
    wanted = {"role": given.role or None, "jobName": given.job or None, "statuses": states_of(given.states)}
    wanted["instanceIds"] = given.shards or []
    for task in api.call("getTasksStatus", query=wanted).get("tasks", []):
        assigned, job = task["assignedTask"], task["assignedTask"]["task"]["job"]
        shown = {
            "slaveHost": "",
            "shard": assigned["instanceId"],
            **task,
            **assigned,
            **assigned["task"],
            **job,
            "jobName": job["name"],
        }
        print(re.sub(r"%(\w+)%", functools.partial(filled, shown), given.format))


def prune(api: Api, given: Options) -> None:
    wanted = {"role": given.role, "environment": given.env, "statuses": states_of(given.states), "limit": given.limit}
    chosen = {name: value for name, value in wanted.items() if value}
    if active := [state for state in wanted["statuses"] if state not in TERMINAL]:
        raise Exit(
            BAD_PARAMETER, f"Cannot prune tasks that are {', '.join(active)}; valid states: {', '.join(TERMINAL)}"
        )
    if given.limit is not None and given.limit < 1:
        raise Exit(BAD_PARAMETER, f"--limit must be at least 1, got {given.limit}")
    # If nothing matches, the upstream scheduler deletes all tasks of the cluster, including running tasks.
    if not api.call("getTasksWithoutConfigs", query={"statuses": TERMINAL, **chosen, "limit": 1}).get("tasks"):
        print("No tasks to prune.")
        return
    api.call("pruneTasks", query=chosen)
    print("Tasks pruned.")


def reconcile(api: Api, given: Options) -> None:
    if given.type == "implicit":
        api.call("triggerImplicitTaskReconciliation")
    else:
        size = {"batchSize": given.batch_size} if given.batch_size else {}
        api.call("triggerExplicitTaskReconciliation", settings=size)
    tell("Task reconciliation with Mesos has started")


def show_config(given: Options) -> None:
    """An entry of clusters.json, or with --sh what a shell can eval."""
    entry = entry_of(given.cluster)
    if not (given.sh or given.export):
        print(json.dumps(entry))
        return
    for name, value in entry.items():
        word = re.sub(r"\W", "_", f"AURORA_CLUSTER_{name}").upper()
        print(f"{'export ' * given.export}{word}={shlex.quote(str(value))}")


def numbers(text: str) -> list[int]:
    return [int(number) for number in listed(selection(text))]


NAME = {"type": selection}  # also without blanks, which would make another name
CLUSTER: dict[str, Any] = {
    "cluster": NAME,
    "--bypass_leader_redirect --bypass-leader-redirect": {"action": "store_true"},
    "-q": {"action": "store_true"},
    "-v": {"action": "store_true"},
}
HOSTS = {"--hosts": {"metavar": "HOST,HOST"}, "--filename": {"metavar": "FILE"}, **CLUSTER}
FILTERS: dict[str, Any] = {name: {"nargs": "?", "type": str.strip} for name in ("role", "job")}  # "" means all
FILTERS |= {"--shards": {"metavar": "0,1", "type": numbers}, "--states": {"default": "RUNNING", **NAME}}
FILTERS["--force"] = {"action": "store_true"}
FORMAT = {"-l --listformat": {"dest": "format", "default": "%role%/%name%/%instanceId% %status%"}}
TIME, SHARE = {"metavar": "1d3h45m", "type": uptime.duration}, {"metavar": "PERCENT", "type": uptime.percentage}
GROUPING: dict[str, Any] = {"--grouping": {"choices": ["by_host", "none"], "default": "by_host"}}
DRAIN = {**HOSTS, **GROUPING, "--post_drain_script": {"metavar": "FILE"}, "--unsafe_hosts_file": {"metavar": "FILE"}}
DRAIN |= {"--override_percentage": SHARE, "--override_duration": TIME, "--override_reason": {}}
SLA_DRAIN = {
    **HOSTS,
    "--default_percentage": {**SHARE, "default": 95.0},
    "--default_duration": {**TIME, "default": 1800},
}
SLA_DRAIN["--force_drain_timeout"] = {**TIME, "default": 7 * 86400}
PROMISE = {"percentage": SHARE, "duration": TIME, **GROUPING}
PROMISE["--min_job_instance_count"] = {"type": int, "default": 10}
SAFE = {**CLUSTER, **PROMISE, "-l --list_jobs": {"action": "store_true"}, "-o --override_file": {"metavar": "FILE"}}
for word, letter in (("include", "i"), ("exclude", "x")):
    SAFE[f"-{letter} --{word}_hosts"] = {"metavar": "HOST,HOST"}
    SAFE[f"-{letter.upper()} --{word}_file"] = {"metavar": "FILE"}
QUOTA = {"role": NAME, "cpu": {"type": float}, "ram": {"type": quota.megabytes}, "disk": {"type": quota.megabytes}}
PRUNE: dict[str, Any] = {"--states": NAME, "--role": NAME, "--env": NAME, "--limit": {"type": int}}
RECONCILE: dict[str, Any] = {"-t --type": {"choices": ["explicit", "implicit"], "default": "explicit"}}
RECONCILE["-b --batch_size"] = {"type": int}
SHELL = {"--sh": {"action": "store_true"}, "--export": {"action": "store_true"}}
# name -> (function of the cluster's Api and the options, its arguments as argparse has them)
CALLS: dict[str, tuple[Callable[[Api, Options], None], dict[str, Any]]] = {
    "host_activate": (hosts.activate, HOSTS),
    "host_deactivate": (hosts.deactivate, HOSTS),
    "host_drain": (hosts.drain, DRAIN),
    "host_status": (hosts.status, HOSTS),
    "increase_quota": (quota.increase, CLUSTER | QUOTA),
    "prune_tasks": (prune, CLUSTER | PRUNE),
    "query": (query, CLUSTER | FILTERS | FORMAT),
    "reconcile_tasks": (reconcile, CLUSTER | RECONCILE),
    "scheduler_backup_now": (recovery.backup_now, CLUSTER),
    "scheduler_commit_recovery": (recovery.commit, CLUSTER),
    "scheduler_delete_recovery_tasks": (
        recovery.delete_tasks,
        CLUSTER | {"tasks": {"metavar": "TASK_ID,TASK_ID", **NAME}},
    ),
    "scheduler_list_backups": (recovery.list_backups, CLUSTER),
    "scheduler_print_recovery_tasks": (recovery.print_tasks, CLUSTER),
    "scheduler_snapshot": (recovery.snapshot, CLUSTER),
    "scheduler_stage_recovery": (recovery.stage, CLUSTER | {"backup": NAME}),
    "scheduler_unload_recovery": (recovery.unload, CLUSTER),
    "set_quota": (quota.set_, CLUSTER | QUOTA),
    "sla_host_drain": (hosts.sla_drain, SLA_DRAIN),
    "sla_list_safe_domain": (safety.list_safe, SAFE),
    "sla_probe_hosts": (safety.probe, HOSTS | PROMISE),
}
COMMANDS: Commands = {
    "get_cluster_config": (show_config, CLUSTER | SHELL),
    "get_scheduler": (lambda given: print(f"Found leading scheduler at: {api_of(given).leader()}"), CLUSTER),
}


def call(name: str, given: Options) -> None:
    CALLS[name][0](api_of(given), given)


COMMANDS |= {name: (functools.partial(call, name), arguments) for name, (_function, arguments) in CALLS.items()}


def main() -> None:
    run("aurora-admin", COMMANDS, functools.partial(drop_library_flags, "aurora-admin"))
