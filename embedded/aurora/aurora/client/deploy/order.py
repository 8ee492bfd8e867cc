# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting `after` in a plan: a job changes only when other jobs have finished, or are deployed. Pure: it asks nobody."""

import graphlib
from typing import Any

from ..commands.command import spans
from . import runs
from .compare import REFUSED, SAME, Row, Seen, Wanted

AWAIT = "await"  # the state of a step that only watches a job which an earlier run has created
Plain = dict[str, Any]


class Order:
    """Changes the rows and the steps of a plan, both by key."""

    def __init__(self, rows: dict[str, Row], steps: dict[str, Plain], wanted: dict[str, Wanted], seen: Seen) -> None:
        self.rows, self.steps, self.wanted, self.seen = rows, steps, wanted, seen

    def refuse(self, key: str, why: str) -> None:
        self.rows[key] = self.rows[key]._replace(state=REFUSED, why=f"after: {why}")
        self.steps.pop(key, None)

    def sort_jobs(self, after: dict[str, list[str]]) -> list[str]:
        """Return the jobs that wait, each behind the jobs that it waits for. Refuse the jobs of a circle."""
        try:
            return [key for key in graphlib.TopologicalSorter(after).static_order() if after.get(key)]
        except graphlib.CycleError as error:
            circle = error.args[1]
        for key in circle:
            self.refuse(key, f"the jobs wait for each other ({' -> '.join(circle)})")
        return self.sort_jobs({key: others for key, others in after.items() if key not in circle})

    def find_gap(self, key: str) -> str:
        """Return why an unchanged job is no success, although it has not failed."""
        count = self.wanted[key].description["instanceCount"]
        if record := self.seen.records.get(key):
            return (
                "" if record["end"] == runs.FINISHED and record["instances"] >= count else f"{key} {self.rows[key].why}"
            )
        missing = {*range(count)} - self.seen.sound.get(key, set())
        return f"instances {spans(missing)} of {key} are not known to have run to their end" if missing else ""

    def find_mistake(self, key: str, other: str, defined: set[str]) -> str:
        if other not in defined:
            return f"no job file defines {other}"
        if key not in self.steps:
            return ""
        if other not in self.wanted:
            return f"jobs_only leaves out {other}. Select both jobs"
        row = self.rows[other]
        if row.kind == "cron":
            return f"{other} is a cron job, which is never done"
        if (row.kind, row.state, row.failed) == ("job", SAME, False) and (gap := self.find_gap(other)):
            return f"{gap}. Run it again with `aurora job create --wait-until FINISHED`, or take it out of `after`"
        return f"{other} is refused" if row.state == REFUSED else ""

    def link(self, key: str, other: str) -> None:
        """Make a step wait for another job."""
        step, row = self.steps[key], self.rows[other]
        if row.failed:
            step["obstacle"] = f"{other} has failed"
        elif (row.kind, row.state) == ("job", SAME) and other in self.seen.active:
            description = self.wanted[other].description
            self.steps[other] = {"kind": "job", "state": AWAIT, "key": other, "description": description}
            self.steps[other] |= {"must_finish": True, "digest": self.wanted[other].digest}
        if other in self.steps:
            step.setdefault("after", []).append(other)
        if row.failed or other in self.steps:
            note = f"stays as it is, because {other} has failed" if row.failed else f"after {other}"
            self.rows[key] = self.rows[key]._replace(why="; ".join(filter(None, [self.rows[key].why, note])))

    def arrange(self, after: dict[str, list[str]], defined: set[str]) -> None:
        """after has the selected jobs, and defined has the keys of all jobs in the files."""
        for key in self.sort_jobs(after):
            if mistakes := [why for other in after[key] if (why := self.find_mistake(key, other, defined))]:
                self.refuse(key, "; ".join(mistakes))
                continue
            for other in after[key]:
                if other in self.steps:
                    self.steps[other]["must_finish"] = self.rows[other].kind == "job"
                if key in self.steps:
                    self.link(key, other)
