# SPDX-License-Identifier: GPL-3.0-or-later
"""The values that Bash completes: clusters from clusters.json, and the keys of jobs from the scheduler."""

import argparse
import concurrent.futures
import contextlib
import threading

from ...common.states import KEY
from ..client import Api
from ..clusters import clusters
from ..exit_codes import FAILED, Exit

PATIENCE = 3  # seconds that the shell may hang


def fetch_keys(cluster: str, role: str | None) -> list[list[str]]:
    found: concurrent.futures.Future[list[list[str]]] = concurrent.futures.Future()

    def fetch() -> None:
        jobs = []
        with contextlib.suppress(Exit):
            jobs = Api(cluster).call("getJobs", FAILED, **({"ownerRole": role} if role else {})).get("configs", [])
        found.set_result([[cluster, *(job["key"][part] for part in KEY)] for job in jobs])

    threading.Thread(target=fetch, daemon=True).start()
    try:
        return found.result(PATIENCE)
    except TimeoutError:
        return []


def list_values(action: argparse.Action, word: str) -> list[str] | None:
    """Return the candidates for an argument, one part of a key at a time. None stands for the names of files."""
    form = str(action.metavar or action.dest).upper()
    if not form.startswith("CLUSTER"):
        return None if any(kind in form for kind in ("FILE", "PATH")) else []
    parts, whole = word.split("/"), min(form.count("/") + 1, 4)
    if len(parts) == 1:
        try:
            keys = [[name] for name in clusters()]
        except Exit:
            return []
    else:
        keys = fetch_keys(parts[0], parts[1] if parts[2:] else None) if len(parts) <= whole else []
    return ["/".join(key[: len(parts)]) + "/" * (len(parts) < whole) for key in keys]
