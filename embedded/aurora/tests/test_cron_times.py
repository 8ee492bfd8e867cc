# SPDX-License-Identifier: GPL-3.0-or-later
"""The times that a cron schedule means."""

import datetime
import zoneinfo

import pytest
from aurora.common import cron


@pytest.mark.parametrize(
    ("schedule", "zone", "after", "runs"),
    [
        ("* * * * *", "UTC", "2026-12-31 23:58:00", ["2026-12-31 23:59", "2027-01-01 00:00"]),
        ("*/25 8-9 * * *", "UTC", "2027-01-01 09:25:01", ["2027-01-01 09:50", "2027-01-02 08:00"]),
        ("0 0 */2 * *", "UTC", "2027-01-29 12:00:00", ["2027-01-31 00:00", "2027-02-01 00:00", "2027-02-03 00:00"]),
        ("5 4 1-31 * sun,Fri", "UTC", "2027-01-01 04:05:00", ["2027-01-03 04:05", "2027-01-08 04:05"]),
        ("0 0 29 FEB *", "UTC", "2096-03-01 00:00:00", ["2104-02-29 00:00"]),
        ("0 1 * * MON", "Pacific/Auckland", "2027-01-03 11:30:00", ["2027-01-03 12:00"]),
        # Summer time begins on 28 March and ends on 31 October.
        ("0 12 * * *", "Europe/Berlin", "2027-03-27 12:00:00", ["2027-03-28 10:00", "2027-03-29 10:00"]),
        ("30 2 * * *", "Europe/Berlin", "2027-03-27 00:00:00", ["2027-03-27 01:30", "2027-03-29 00:30"]),
        ("30 2 * * *", "Europe/Berlin", "2027-10-30 12:00:00", ["2027-10-31 01:30", "2027-11-01 01:30"]),
    ],
)
def test_runs_in_utc(schedule, zone, after, runs):
    moment, found = datetime.datetime.fromisoformat(f"{after}Z").timestamp(), []
    for _run in runs:
        moment = cron.find_next_run(cron.parse_schedule(schedule), moment, zoneinfo.ZoneInfo(zone))
        found.append(datetime.datetime.fromtimestamp(moment, datetime.UTC).strftime("%F %R"))
    assert found == runs
