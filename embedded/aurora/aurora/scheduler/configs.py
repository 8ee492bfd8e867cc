# SPDX-License-Identifier: GPL-3.0-or-later
"""What a client may leave out of a task's configuration, and what of it this scheduler can do."""

from __future__ import annotations

import functools
import itertools
import json
from collections.abc import Hashable, Iterable
from typing import Any

from .tasks import MALFORMED, Refused

Config = dict[str, Any]

DEFAULT_TIER = "preemptible"
# Nothing is preempted and nothing revocable is taken here; the names are those that job files have for all clusters.
TIERS = {
    "preferred": {"preemptible": False, "revocable": False},
    "preemptible": {"preemptible": True, "revocable": False},
    "revocable": {"preemptible": True, "revocable": True},
}
NEEDED: Config = {"isService": False, "constraints": []}  # by this scheduler, in what it stores
DEFAULTS: Config = {
    **NEEDED,
    "priority": 0,
    "maxTaskFailures": 1,
    "taskLinks": {},
    "metadata": [],
    "container": {"mesos": {"volumes": []}},
    "tier": DEFAULT_TIER,
    "mesosFetcherUris": [],
}
# Tells the executor to do all as with Aurora's own scheduler. Configurations of former releases lack it, and so do those of their
# clients, which cannot say how a task is asked to end.
AS_AURORA = "asAurora"
WITHOUT_EFFECT = ("priority", "partitionPolicy", "slaPolicy")


def is_production(config: Config) -> bool:
    return not TIERS.get(config.get("tier", DEFAULT_TIER), TIERS[DEFAULT_TIER])["preemptible"]


def complete(config: Config) -> Config:
    """Return it with all that others' clients read, whichever client it came from."""
    found = {**DEFAULTS, **{name: value for name, value in config.items() if value is not None}}
    if found["container"] == {"mesos": {}}:
        found["container"] = DEFAULTS["container"]
    return {**found, "production": is_production(found)}


def accept(config: Config) -> Config:
    """Return what is stored of a configuration that has just come. Raises Refused with the names of what cannot be done."""
    container, resources = config.get("container") or {}, config.get("resources") or []
    executor, tier = (config.get("executorConfig") or {}).get("name"), config.get("tier", DEFAULT_TIER)
    asked = {
        "Docker containers": "docker" in container,
        "container images": (container.get("mesos") or {}).get("image"),
        "container volumes": (container.get("mesos") or {}).get("volumes"),
        "mesosFetcherUris": config.get("mesosFetcherUris"),
        "GPUs": any(resource.get("numGpus") for resource in resources),
        "IP address resources (ipAddr)": any(resource.get("ipAddr") for resource in resources),
        f"the executor {executor}": executor not in (None, "AuroraExecutor"),
    }
    if refused := [name for name, wanted in asked.items() if wanted]:
        raise Refused(f"Not supported by the embedded scheduler: {', '.join(refused)}")
    if tier not in TIERS:
        raise Refused(f"Unknown tier {tier!r}; valid tiers: {', '.join(TIERS)}")
    return {**NEEDED, **config, AS_AURORA: True}


def notes(config: Config) -> str | None:
    """Return a sentence about what is taken and has no effect, where there is any."""
    unused = [name for name in WITHOUT_EFFECT if config.get(name)]
    unused += ["the revocable tier"] if config.get("tier") == "revocable" else []
    return f"Ignored by the embedded scheduler: {', '.join(unused)}" if unused else None


# --- whether two of them mean the same -------------------------------------------------------------------------------
# Clients write the same job in different words: with defaults or without, in another order, with more about the job than
# its tasks need. What means the same need not be restarted.

# What the text for the executor says about a job, and the task's configuration as well, or what only clients read.
ELSEWHERE = {"cluster", "role", "environment", "name", "instances", "service", "max_task_failures", "constraints"}
ELSEWHERE |= {"production", "tier", "priority", "partition_policy", "sla_policy", "task_links", "metadata"}
ELSEWHERE |= {"contact", "cron_schedule", "cron_collision_policy", "enable_hooks", "executor_config", "update_config"}
ELSEWHERE |= {"former_behaviour"}  # like AS_AURORA, no reason to replace a task
PROCESS: Config = {"daemon": False, "ephemeral": False, "final": False, "max_failures": 1, "min_duration": 5}
PROCESS["resources"] = {"gpu": 0}
TASK = {"finalization_wait": 30, "max_failures": 1, "max_concurrency": 0}
HTTP_CHECK = {"endpoint": "/health", "expected_response": "ok", "expected_response_code": 0}
HEALTH = {"health_checker": {"http": HTTP_CHECK}, "initial_interval_secs": 15, "interval_secs": 10, "timeout_secs": 1}
HEALTH |= {"max_consecutive_failures": 0, "min_consecutive_successes": 1}
ENDS = {"graceful_shutdown_endpoint": "/quitquitquit", "graceful_shutdown_wait_secs": 5}
ENDS |= {"port": "health", "shutdown_endpoint": "/abortabortabort", "shutdown_wait_secs": 5}
TEXT = {"health_check_config": HEALTH, "lifecycle": {"http": ENDS}}
# Ports are among the resources, beside which 0.1.0 also listed them. The last is looked at more closely.
NO_CHANGE = (*WITHOUT_EFFECT, AS_AURORA, "tier", "production", "owner", "requestedPorts", "executorConfig")
LEFT_OUT = ("contactEmail", "metadata")  # by the clients of former releases
KNOWN: dict[int, tuple[Config, tuple[Hashable, Hashable]]] = {}  # by identity: the tasks of a job share one


def without(value: Any, defaults: Any) -> Any:
    """Return it without what is empty or as these defaults have it."""
    if not isinstance(value, dict):
        return value
    known = defaults if isinstance(defaults, dict) else {}
    left = {name: without(item, known.get(name)) for name, item in value.items() if item != known.get(name)}
    return {name: item for name, item in left.items() if item not in (None, "", [], {})}


def frozen(value: Any) -> Hashable:
    """Return it so that it can be compared and looked up, in whichever order its parts are."""
    if isinstance(value, dict):
        return frozenset((name, frozen(item)) for name, item in value.items())
    return frozenset(map(frozen, value)) if isinstance(value, list) else value


@functools.lru_cache(1000)
def meaning_of_text(data: str, checked: bool) -> Hashable:
    """Return what the executor would do differently for another text; checked: there is a port for questions about health."""
    try:
        job = {name: value for name, value in json.loads(data).items() if name not in ELSEWHERE}
        health = job.get("health_check_config", {})
        if not checked and "port" not in health and "shell" not in health.get("health_checker", {}):
            job.pop("health_check_config", None)
        if "lifecycle" in job and job["lifecycle"].get("http") is None:
            job["lifecycle"] = "none"  # which is not the same as to say nothing
        task = without(job.pop("task"), TASK)
        processes = [without(process, PROCESS) for process in task.pop("processes")]
        orders = [item["order"] for item in task.pop("constraints", [])]
        task.pop("resources", None)  # in bytes, of what the configuration has
        if task.get("name") == processes[0]["name"]:
            del task["name"]
        before = frozenset(pair for order in orders for pair in itertools.pairwise(order))
        return frozen(without(job, TEXT)), frozen(task), frozen(processes), before
    except MALFORMED:  # of another executor
        return data


def meaning(config: Config) -> tuple[Hashable, Hashable]:
    """Return the same for two configurations of which none needs to replace the other. Who asked makes no difference. What former
    clients left out is apart."""
    if not (known := KNOWN.get(id(config))):
        found = {name: value for name, value in complete(config).items() if name not in NO_CHANGE}
        found["maxTaskFailures"] = found["maxTaskFailures"] or 1
        executor, checked = config["executorConfig"], {"namedPort": "health"} in config["resources"]
        told = {name: found.pop(name, None) for name in LEFT_OUT}
        text = meaning_of_text(executor["data"], checked)
        known = config, ((frozen(without(found, {})), executor["name"], text), frozen(without(told, {})))
        if len(KNOWN) >= 1000:
            KNOWN.clear()
        KNOWN[id(config)] = known
    return known[1]


def same(config: Config, other: Config | None, limited: bool = False) -> bool:
    """Return whether a task with the one need not be replaced by a task with the other.

    limited: the role has a quota. Only then does it matter whether a tier is for production.
    """
    if other is None or config is other:
        return other is not None
    if limited and is_production(config) != is_production(other):
        return False
    (does, told), (did, said) = meaning(config), meaning(other)
    unsaid = any(not (AS_AURORA in one or known) for one, known in ((config, told), (other, said)))
    return does == did and (told == said or unsaid)


def share(tasks: Iterable[Config]) -> None:
    """Let tasks whose configurations are equal have the same one, as those have that are made together."""
    found: dict[str, Config] = {}
    for assigned in (task["assignedTask"] for task in tasks):
        assigned["task"] = found.setdefault(json.dumps(assigned["task"], sort_keys=True), assigned["task"])


def groups(configs: dict[int, Config], limited: bool = False) -> list[list[Any]]:
    """Return [[instances, their configuration]] of {instance: configuration}, where one stands for all of its meaning."""
    found: dict[Hashable, list[Any]] = {}
    for instance, config in sorted(configs.items()):
        found.setdefault((meaning(config), limited and is_production(config)), [[], config])[0].append(instance)
    return [*found.values()]
