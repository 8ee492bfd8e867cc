# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of a cluster's jobs, and what became of it, as a person reads it."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import aligned

STATES = ("same", "create", "update", "remove", "left", "refused")
MOST = {"same": 30, "left": 30}  # rows of one state, else
ROWS = 200
LINES = 40  # of one job's differences


def plan_lines(rows: list[dict], about: dict) -> list[str]:
    """Return the table, what differs in each job, and what else is worth knowing."""
    shown = []
    for state in STATES:
        mine = [row for row in rows if row["state"] == state]
        most = MOST.get(state, ROWS)
        shown += [(row["key"], row["kind"], state, row["why"]) for row in mine[:most]]
        if len(mine) > most:
            shown.append((f"… {len(mine) - most} more", "", state, ""))
    lines = aligned([("JOB", "KIND", "STATE", "WHY"), *shown]) if shown else []
    counts = [(sum(row["state"] == state for row in rows), state) for state in STATES]
    lines.append(
        f"{len(rows)} in total: {', '.join(f'{count} {state}' for count, state in counts if count) or 'nothing'}."
    )
    for row in rows:
        if row["change"]:
            change = row["change"].splitlines()
            more = [f"  … {len(change) - LINES} more lines"] if len(change) > LINES else []
            lines += ["", f"{row['key']} ({row['file']}):", *(f"  {line}" for line in change[:LINES]), *more]
    notes = [f"{row['key']}: {note}" for row in rows for note in row["notes"]] + about["notes"]
    notes += [f"skipped {count} job{'s'[: count != 1]} for cluster {name}" for name, count in about["others"].items()]
    return [*lines, *([""] if notes else []), *(f"Note: {note}" for note in notes)]


def note_serial_updates(rows: list[dict], at_once: int) -> list[str]:
    """Return the plan's note for several services that will wait for each other."""
    count = sum(row["kind"] == "service" and row["state"] == "update" for row in rows)
    if count < 2 or at_once != 1:
        return []
    return [
        f"{count} services will be updated one after another, which limits the harm of a bad change. "
        f"To update them together, add -e jobs_at_once={count}"
    ]


def progress_line(steps: dict[str, dict]) -> str:
    """Return '3 of 7 done; service www-data/prod/web: 1 of 2 tasks run'."""
    shown = {step: at for step, at in steps.items() if at["status"] == "going" or at["said"].startswith("waiting")}
    going = [f"{step}: {at['said']}" for step, at in shown.items()]
    done, failed = (sum(at["status"] == status for at in steps.values()) for status in ("done", "failed"))
    more = [f"{len(going) - 3} more"] if len(going) > 3 else []
    return "; ".join([f"{done} of {len(steps)} done" + (f", {failed} failed" if failed else ""), *going[:3], *more])


def result_lines(steps: dict[str, dict]) -> list[str]:
    """Return a table of what became of each change."""
    rows = [(*reversed(step.split(" ", 1)), at["status"], at["said"].split("\n")[0]) for step, at in steps.items()]
    done = [row for row in rows if row[2] == "done"]
    if len(done) > ROWS:
        rows = [(f"{len(done)} jobs", "", "done", ""), *(row for row in rows if row[2] != "done")]
    return aligned([("JOB", "KIND", "STATE", "RESULT"), *rows])
