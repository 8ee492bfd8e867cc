# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that a scheduler applies only when a job is created or updated. No call asks for them beforehand."""

from typing import Any

from ...common.cron import check_schedule

Plain = dict[str, Any]
DEFAULT_LIMITS = {"max_tasks_per_job": 4000, "max_update_instance_failures": 20000}


def check_instances(count: int, limits: dict[str, int]) -> str:
    if count > (most := limits["max_tasks_per_job"]):
        return f"instances={count}, but the limit is {most} (max_tasks_per_job in aurora_scheduler_options)"
    return ""


def check_job(description: Plain, limits: dict[str, int]) -> str:
    """Return why Aurora's own scheduler refuses a JobConfiguration, or an empty string."""
    if (why := check_instances(description["instanceCount"], limits)) or "cronSchedule" not in description:
        return why
    if description["cronCollisionPolicy"] == "RUN_OVERLAP":
        return "Aurora no longer supports cron_collision_policy='RUN_OVERLAP': use KILL_EXISTING or CANCEL_NEW"
    return check_schedule(description["cronSchedule"])


def check_update(request: Plain, limits: dict[str, int]) -> str:
    """Return why Aurora's own scheduler refuses a JobUpdateRequest, or an empty string."""
    settings, most = request["settings"], limits["max_update_instance_failures"]
    if (failures := settings["maxPerInstanceFailures"] * request["instanceCount"]) > most:
        where = "max_update_instance_failures in aurora_scheduler_options"
        return f"instances times max_per_shard_failures is {failures}, but the limit is {most} ({where})"
    if settings["slaAware"] and "slaPolicy" not in request["taskConfig"]:
        return "update_config has sla_aware=True, but the job has no sla_policy"
    return check_instances(request["instanceCount"], limits)


def check_embedded_update(request: Plain, limits: dict[str, int]) -> str:
    """Return why the embedded scheduler refuses a JobUpdateRequest, or an empty string."""
    names = {"slaAware": "sla_aware", "blockIfNoPulsesAfterMs": "pulse_interval_secs"}
    asked = [name for setting, name in names.items() if request["settings"].get(setting)]
    if asked:
        return f"Not supported by the embedded scheduler: {', '.join(asked)} in update_config"
    return check_instances(request["instanceCount"], limits)
