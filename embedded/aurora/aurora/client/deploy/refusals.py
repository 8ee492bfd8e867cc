# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that a scheduler applies only when a job is created or updated. No call asks for them beforehand."""

import re
from typing import Any, NamedTuple

Plain = dict[str, Any]
DEFAULT_LIMITS = {"max_tasks_per_job": 4000, "max_update_instance_failures": 20000}


class Field(NamedTuple):
    """One of the five fields of a cron schedule."""

    title: str
    first: int
    last: int
    names: str = ""


FIELDS = (
    Field("minute", 0, 59),
    Field("hour", 0, 23),
    Field("day of month", 1, 31),
    Field("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    Field("day of week", 0, 6, "SUN MON TUE WED THU FRI SAT"),
)
DAYS = (31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)


def parse_field(text: str, field: Field) -> set[int]:
    """Return the values that a field selects. Raises ValueError."""
    values, numeric = set[int](), text.upper()
    for number, name in enumerate(field.names.split(), field.first):
        numeric = numeric.replace(name, str(number))
    for part in [part for part in numeric.split(",") if part] or [""]:
        found = re.fullmatch(r"(\d+)|(?:\*|(\d+)-(\d+))(?:/(\d{1,9}))?", part, re.ASCII)
        if not found:
            raise ValueError(f"the {field.title} is {text}; expected forms such as *, 5, 1-5, 1,5, */5 or 0-5/2")
        single, lower, upper, step = found.groups()
        first, last = int(single or lower or field.first), int(single or upper or field.last)
        if not field.first <= first <= last <= field.last:
            raise ValueError(f"the {field.title} is {text}; expected {field.first} to {field.last}, in rising order")
        if step and (not int(step) or (upper and int(step) >= last)):
            raise ValueError(f"the {field.title} is {text}; the step must be above 0 and below the end of the range")
        values.update(range(first, last + 1, int(step or 1)))
    return values


def check_schedule(schedule: str) -> str:
    """Return why Aurora refuses a cron schedule, or an empty string."""
    parts = re.split(r"\s+", schedule, flags=re.ASCII)
    try:
        if len(parts) != len(FIELDS) or not all(parts):
            raise ValueError("expected five fields, such as '0 3 * * *', and no blank at the start or the end")
        _minutes, _hours, days, months, weekdays = map(parse_field, parts, FIELDS)
        if len(days) < 31 and len(weekdays) < 7:
            raise ValueError("Aurora does not take both a day of month and a day of week; set one of them to *")
        if min(days) > max(DAYS[month - 1] for month in months):
            raise ValueError("this date does not exist")
    except ValueError as error:
        return f"invalid cron_schedule {schedule!r}: {error}"
    return ""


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


def check_embedded_update(request: Plain) -> str:
    """Return why the embedded scheduler refuses a JobUpdateRequest, or an empty string."""
    names = {"slaAware": "sla_aware", "blockIfNoPulsesAfterMs": "pulse_interval_secs"}
    asked = [name for setting, name in names.items() if request["settings"].get(setting)]
    return f"Not supported by the embedded scheduler: {', '.join(asked)} in update_config" if asked else ""
