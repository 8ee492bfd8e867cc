# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry the records of one-off jobs over a restore. The client writes them: see its deploy/runs.py."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes

Records = dict[str, dict[str, Any]]  # ROLE/ENVIRONMENT/NAME -> record
OPEN_ENDS = ("unknown", "pending")
FIELDS = {"started": int, "instances": int, "end": str}


def choose_newest(sources: Iterable[Mapping[str, dict[str, Any]]]) -> Records:
    """Return the record of each job's last run. A known end wins for the same run, and then the later source."""
    records = [item for source in sources for item in source.items()]
    return dict(sorted(records, key=lambda item: (item[1]["started"], item[1]["end"] not in OPEN_ENDS)))


def read_records(session: znodes.Session, root: str) -> Records:
    """Return the records, without the damaged ones."""
    names, records = [], {}
    with znodes.unless_gone():
        names = session.children(root)
    for name in names:
        with znodes.unless_gone(), contextlib.suppress(ValueError, LookupError, TypeError):
            record = json.loads(session.read(f"{root}/{name}"))
            if all(isinstance(record[field], kind) for field, kind in FIELDS.items()):
                records[name.replace(":", "/")] = record
    return records


def add_records(session: znodes.Session, root: str, records: Records, login: str) -> bool:
    """Write the records that are newer than the stored ones. Return whether there were any."""
    stored, changed = read_records(session, root), False
    acl = znodes.closed(login) if login else [(znodes.ALL, *znodes.ANYONE)]
    for job, record in choose_newest([stored, records]).items():
        if record != stored.get(job):
            session.write(f"{root}/{job.replace('/', ':')}", json.dumps(record), acl)
            changed = True
    return changed
