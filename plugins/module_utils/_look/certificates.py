# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read when the deployed certificates expire. The controller may have newer certificates than the machines."""

from __future__ import annotations

import os
import shutil
import ssl
from collections.abc import Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run

DIRECTORY = "/etc/aurora-cluster"


def is_certificate_file(path: str) -> bool:
    return os.path.dirname(path) == DIRECTORY and path.endswith((".pem", ".crt"))


def read_expiry(run: Run, paths: Iterable[str]) -> dict[str, int]:
    """Return when each of the collection's certificates among the paths expires, in seconds since 1970."""
    found = {}
    for path in paths:
        if is_certificate_file(path) and os.path.exists(path) and shutil.which("openssl"):
            status, output, _errors = run(["openssl", "x509", "-noout", "-enddate", "-in", path])
            if status == 0:
                found[path] = ssl.cert_time_to_seconds(output.strip().partition("=")[2])
    return found
