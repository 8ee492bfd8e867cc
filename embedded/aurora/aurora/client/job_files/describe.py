# SPDX-License-Identifier: GPL-3.0-or-later
"""What a job of a job file, as plain data, becomes for the scheduler: a JobConfiguration and an update's settings."""

import re
from typing import Any

from ...common.archive_command import read_command
from ..user import describe_owner
from .containers import JobError, camel
from .images import told
from .job_text import text_of

MB, SHORTEST_PULSE = 2**20, 60
EXECUTOR = "AuroraExecutor"
PORT_BY_INSTANCE = re.compile(r"\{\{thermos\.ports\[([^\]]*\{\{.*?\}\}.*?)\]\}\}")
SLA = {"count": "countSlaPolicy", "percentage": "percentageSlaPolicy", "coordinator_url": "coordinatorSlaPolicy"}


def key_of(job: dict[str, Any]) -> dict[str, str]:
    for part in ("role", "environment", "name"):
        if not re.fullmatch(r"[\w.-]+", job[part], re.ASCII):
            raise JobError(f"invalid {part} {job[part]!r}: only letters, digits, '_', '-' and '.' are allowed")
    return {part: job[part] for part in ("role", "environment", "name")}


def list_after(job: dict[str, Any]) -> list[str]:
    """Return ROLE/ENV/NAME of each job that this job waits for."""
    keys = []
    for name in map(str.strip, job.get("after", [])):
        if not re.fullmatch(r"([\w.-]+/[\w.-]+/)?[\w.-]+", name, re.ASCII):
            raise JobError(f"after: {name[:80]!r} must be the NAME or the ROLE/ENV/NAME of a job")
        keys.append(name if "/" in name else f"{job['role']}/{job['environment']}/{name}")
    return [*dict.fromkeys(keys)]


def constraint(name: str, given: str) -> dict[str, Any]:
    """'a,b' means one of these, '!a' none of these, 'limit:2' at most so many tasks of the job with the same value.

    Blanks do not count, because Mesos leaves them out of the attributes of agents.
    """
    name, text = ("".join(part.split()) for part in (name, given))
    if (limit := re.fullmatch(r"limit:(\d+)", text)) and int(limit[1]):
        return {"name": name, "constraint": {"limit": {"limit": int(limit[1])}}}
    values = {value for value in text.removeprefix("!").split(",") if value}
    if (number := re.fullmatch(r"!?limit[:=]?(\d+)", text, re.IGNORECASE)) and int(number[1]):
        raise JobError(f"constraint {name}={given!r}: did you mean limit:{number[1]}?")
    if not values or text.startswith("limit:"):
        raise JobError(f"constraint {name}={given!r}: expected 'VALUE,VALUE', '!VALUE' or 'limit:NUMBER'")
    return {"name": name, "constraint": {"value": {"negated": text.startswith("!"), "values": sorted(values)}}}


def resources(wanted: dict[str, Any], ports: list[str]) -> list[dict[str, Any]]:
    if not wanted["cpu"] > 0:
        raise JobError(f"cpu={wanted['cpu']:g}: must be greater than 0, for example cpu=0.5")
    for kind in ("ram", "disk"):
        if wanted[kind] < MB:
            raise JobError(
                f"{kind}={wanted[kind]} is less than 1 MB (the unit is bytes): did you mean {wanted[kind]}*MB?"
            )
    amounts = [{"numCpus": float(wanted["cpu"])}, {"ramMb": wanted["ram"] // MB}, {"diskMb": wanted["disk"] // MB}]
    amounts += [{"namedPort": port} for port in ports]
    return amounts + ([{"numGpus": wanted["gpu"]}] if wanted.get("gpu") else [])


def with_tier(job: dict[str, Any], tiers: dict[str, Any]) -> dict[str, Any]:
    """The job with tier and production as the scheduler's tiers have them; one of the two may be given."""
    known = {tier["name"]: {k: v == "true" for k, v in tier["settings"].items()} for tier in tiers.get("tiers", [])}
    if not known:
        return job
    if "tier" in job:
        steady = not known[job["tier"]]["preemptible"] if job["tier"] in known else job["production"]
        return {**job, "production": steady}
    fit = [n for n, s in known.items() if not s["revocable"] and s["preemptible"] != job["production"]]
    return {**job, "tier": fit[0] if fit else tiers["defaultTierName"]}


def check_archives(job: dict[str, Any]) -> None:
    for process in job["task"]["processes"]:
        try:
            read_command(process["cmdline"])
        except ValueError as error:
            raise JobError(f"Unpack in process {process['name']}: {error}") from None


def executor_text(job: dict[str, Any]) -> str:
    return text_of(job) if job["executor_config"]["name"] == EXECUTOR else job["executor_config"]["data"]


def configuration(job: dict[str, Any], ports: list[str], images: str | None = None) -> dict[str, Any]:
    """The JobConfiguration of a whole job, defaults included. ports are those that the scheduler has to choose; images is how
    the cluster runs them (images.py)."""
    check_archives(job)
    executor, owner = job["executor_config"], describe_owner()
    task: dict[str, Any] = {
        "job": key_of(job),
        "owner": owner,
        "isService": job["service"],
        "priority": job["priority"],
        "maxTaskFailures": job["max_task_failures"],
        "production": job["production"],
        "tier": job.get("tier"),
        "contactEmail": job.get("contact"),
        "constraints": [constraint(name, text) for name, text in sorted(job.get("constraints", {}).items())],
        "taskLinks": {},
        "metadata": job["metadata"],
        "container": told(job.get("container"), images),
        "resources": resources(job["task"]["resources"], ports),
        "executorConfig": {"name": executor["name"], "data": executor_text(job)},
    }
    if policy := job.get("partition_policy"):
        task["partitionPolicy"] = camel(policy)
    if policy := job.get("sla_policy"):
        task["slaPolicy"] = {next(kind for name, kind in SLA.items() if name in policy): camel(policy)}
    made = {
        "key": task["job"],
        "owner": owner,
        "instanceCount": job["instances"],
        "cronSchedule": job.get("cron_schedule"),
    }
    made["cronCollisionPolicy"] = job["cron_collision_policy"].upper()
    return {**made, "taskConfig": {name: value for name, value in task.items() if value is not None}}


def ranges(instances: list[int]) -> list[dict[str, int]]:
    """[0, 1, 2, 5] -> 0 to 2, 5 to 5"""
    known = {*instances}
    first, last = ([i for i in sorted(known) if i + step not in known] for step in (-1, 1))
    return [{"first": a, "last": b} for a, b in zip(first, last, strict=True)]


def settings(job: dict[str, Any], instances: list[int] | None = None) -> dict[str, Any]:
    """The JobUpdateSettings of a job's update_config, for all instances or these."""
    check_update(job)
    given = job["update_config"]
    size, strategy, whole = given["batch_size"], given.get("update_strategy"), given["wait_for_batch_completion"]
    if strategy and (whole or size > 1):
        raise JobError(
            "update_config: batch_size and wait_for_batch_completion cannot be combined with update_strategy. Remove both settings"
        )
    if strategy is None:
        strategy = {"batch_size": size, **({"autopause_after_batch": False} if whole else {})}
    if "batch_sizes" in strategy:
        sizes = strategy["batch_sizes"]
        made = {"varBatchStrategy": {"groupSizes": sizes, "autopauseAfterBatch": strategy["autopause_after_batch"]}}
    else:
        sizes, made = [strategy["batch_size"]], {"queueStrategy": {"groupSize": strategy["batch_size"]}}
        if "autopause_after_batch" in strategy:
            pause = strategy["autopause_after_batch"]
            made, whole = {"batchStrategy": {**made["queueStrategy"], "autopauseAfterBatch": pause}}, True
    if not sizes or min(sizes) < 1:
        raise JobError("update_config: batch_size must be greater than 0")
    pulse = given.get("pulse_interval_secs")
    if pulse is not None and pulse < SHORTEST_PULSE:
        raise JobError(f"update_config: pulse_interval_secs must be at least {SHORTEST_PULSE}")
    found = {
        "updateGroupSize": sizes[0],
        "maxPerInstanceFailures": given["max_per_shard_failures"],
        "maxFailedInstances": given["max_total_failures"],
        "minWaitInInstanceRunningMs": given["watch_secs"] * 1000,
        "rollbackOnFailure": given["rollback_on_failure"],
        "waitForBatchCompletion": whole,
        "slaAware": given["sla_aware"],
        "updateStrategy": made,
    }
    found |= {"updateOnlyTheseInstances": ranges(instances)} if instances else {}
    return found | ({"blockIfNoPulsesAfterMs": pulse * 1000} if pulse else {})


def check_update(job: dict[str, Any]) -> None:
    """Raise JobError for an update_config by which an update could not fail, or not go on."""
    size, update = job["instances"], job["update_config"]
    for name in ("watch_secs", "max_per_shard_failures", "max_total_failures"):
        if update[name] < 0:
            raise JobError(f"update_config: {name}={update[name]} must not be negative")
    if update["max_total_failures"] >= size:
        raise JobError(f"update_config: max_total_failures must be less than the number of instances ({size})")
    least = int(size * 0.02) if "dedicated" in job.get("constraints", {}) else 0
    if update["max_total_failures"] < least:
        raise JobError(
            f"update_config: max_total_failures must be at least {least} for a dedicated job with {size} instances"
        )


def check(job: dict[str, Any]) -> None:
    """Raise JobError for what makes no sense in any job."""
    list_after(job)
    if job["instances"] < 1:
        raise JobError(f"instances={job['instances']}: a job must have at least one instance")
    health = job["health_check_config"]
    for name in ("max_consecutive_failures", "min_consecutive_successes", "initial_interval_secs", "interval_secs"):
        if health[name] < 0:
            raise JobError(f"health_check_config: {name}={health[name]} must not be negative")
    if job["cron_collision_policy"].upper() not in ("KILL_EXISTING", "CANCEL_NEW", "RUN_OVERLAP"):
        raise JobError(
            f"cron_collision_policy={job['cron_collision_policy']!r}: expected KILL_EXISTING, CANCEL_NEW or RUN_OVERLAP"
        )


def notes(job: dict[str, Any]) -> list[str]:
    """What is taken, and will hardly do what its author expects."""
    fixed = [name for name, port in job.get("announce", {}).get("portmap", {}).items() if port.isdigit()]
    nested = {name for process in job["task"]["processes"] for name in PORT_BY_INSTANCE.findall(process["cmdline"])}
    found = [
        f"No port is reserved for thermos.ports[{name}] because the port name varies by instance" for name in nested
    ]
    if fixed and "dedicated" not in job.get("constraints", {}):
        what = "uses a static port. Other jobs may take the port unless this job has a 'dedicated' constraint"
        found.append(f"portmap: {', '.join(fixed)} {what}")
    return sorted(found)
