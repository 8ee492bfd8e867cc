# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The JSON files in which plan and status leave their results for programs. docs/ci.md has the fields."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._durable import write_file


def clear_result(variable: str, path: str) -> dict[str, Any]:
    """Check that the file can be written, delete it, and return the task's result. After an error, a program would take an old file for this run's."""
    path = os.path.realpath(path)
    problem = "It is not a regular file"
    if os.path.isfile(path) or not os.path.exists(path):
        try:
            write_file(path, "")
            os.unlink(path)
        except OSError as error:
            problem = str(error.strerror)
        else:
            return {"changed": False}
    remedy = "Name a file in a directory that you can write."
    return {"failed": True, "msg": f"Nothing has been changed. {variable}: cannot write {path}: {problem}. {remedy}"}


def write_result(path: str, cluster: str, result: Mapping[str, Any]) -> None:
    now = datetime.now(UTC).isoformat(timespec="seconds")
    text = json.dumps({"cluster": cluster, "time": now, **result}, indent=2) + "\n"
    try:
        write_file(os.path.realpath(path), text, 0o644)
    except OSError as error:
        raise AnsibleError(f"Cannot write the result to {path}: {error.strerror}") from None
