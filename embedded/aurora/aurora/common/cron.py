# SPDX-License-Identifier: GPL-3.0-or-later
"""Cron schedules in the forms that Aurora takes, and the times that they mean."""

import datetime
import itertools
import re
from typing import NamedTuple


class Schedule(NamedTuple):
    """The values that each field selects."""

    minutes: set[int]
    hours: set[int]
    days: set[int]
    months: set[int]
    weekdays: set[int]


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


def parse_schedule(text: str) -> Schedule:
    """Raises ValueError with the reason why Aurora refuses the schedule."""
    parts = re.split(r"\s+", text, flags=re.ASCII)
    if len(parts) != len(FIELDS) or not all(parts):
        raise ValueError("expected five fields, such as '0 3 * * *', and no blank at the start or the end")
    schedule = Schedule(*map(parse_field, parts, FIELDS))
    if len(schedule.days) < 31 and len(schedule.weekdays) < 7:
        raise ValueError("Aurora does not take both a day of month and a day of week; set one of them to *")
    if min(schedule.days) > max(DAYS[month - 1] for month in schedule.months):
        raise ValueError("this date does not exist")
    return schedule


def check_schedule(text: str) -> str:
    """Return why Aurora refuses a cron schedule, or an empty string."""
    try:
        parse_schedule(text)
    except ValueError as error:
        return f"invalid cron_schedule {text!r}: {error}"
    return ""


def find_next_run(schedule: Schedule, after: float, zone: datetime.tzinfo) -> float:
    """Return the first run after a moment, in seconds since 1970.

    A time that summer time skips has no run. A time that occurs twice has one run, at the second occurrence.
    """
    day = datetime.datetime.fromtimestamp(after, zone).date()
    while True:
        if day.month in schedule.months and day.day in schedule.days and day.isoweekday() % 7 in schedule.weekdays:
            for hour, minute in itertools.product(sorted(schedule.hours), sorted(schedule.minutes)):
                moment = datetime.datetime.combine(day, datetime.time(hour, minute, fold=1), zone).timestamp()
                if moment > after and datetime.datetime.fromtimestamp(moment, zone).time() == datetime.time(
                    hour, minute
                ):
                    return moment
        day += datetime.timedelta(days=1)
