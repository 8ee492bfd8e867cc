# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a run may write secrets.

A playbook marks its run in the temporary directory of the command. A play's variable would not reach a lookup through hostvars.
A fact would miss the hosts outside --limit, whose variables preflight reads too.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import shutil
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import forget_secret_lists

SETTING = "aurora_cluster_write_secrets"
AWX = ("awx_job_id", "tower_job_id")
VARIABLES = (SETTING, "aurora_cluster_provider", *AWX)  # what discards_files reads
# The marks: the run only reads, and the run is that of the playbook secrets.
READS, CREATES = "reads", "creates"


def _locate(name: str) -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP, f"aurora-cluster-secrets-{name}")


def set_marks(*marks: str) -> None:
    """Replace the marks, and drop the stand-ins, which would hide the secrets of a later playbook in this command."""
    shutil.rmtree(_locate("stand-ins"), ignore_errors=True)
    forget_secret_lists()
    for mark in (READS, CREATES):
        if mark in marks:
            _locate(mark).touch()
        else:
            _locate(mark).unlink(missing_ok=True)


def is_reading() -> bool:
    return bool(context.CLIARGS.get("check")) or _locate(READS).exists()


@contextlib.contextmanager
def use_stand_ins() -> Iterator[None]:
    """Let a task that runs once try what the run would write."""
    if is_reading():
        yield
        return
    before = [CREATES] if _locate(CREATES).exists() else []
    set_marks(READS, *before)
    try:
        yield
    finally:
        set_marks(*before)


def find_stand_ins(directory: str) -> str:
    """Return where this run keeps the stand-ins for a secrets directory, or "" if it may write there."""
    if not is_reading():
        return ""
    path = os.path.realpath(os.path.expanduser(directory))
    return str(_locate("stand-ins") / hashlib.sha256(os.fsencode(path)).hexdigest())


def list_stand_ins() -> list[str]:
    """Return the names of the files that this run has so far pretended to write."""
    files = _locate("stand-ins").glob("*/[!.]*")
    return sorted({file.name for file in files if not file.name.endswith(".old")})


def discards_files(variables: Mapping[str, Any]) -> bool:
    """Return whether this run is a job of CI or AWX that must not write secrets."""
    is_ci = os.environ.get("CI", "").lower() not in ("", "0", "false", "no")
    if not (is_ci or any(name in variables for name in AWX)) or _locate(CREATES).exists():
        return False
    return not (read(variables, SETTING) or read(variables, "aurora_cluster_provider") == "local")


def describe_discarding(files: list[str], remedy: str = "aurora.cluster.secrets") -> str:
    return (
        f"This run needs to write secrets ({', '.join(files)}), but a job of CI or AWX would discard them. Run {remedy}, and commit its files. "
        f"For a throw-away cluster or a lasting workspace, set {SETTING}: true"
    )
