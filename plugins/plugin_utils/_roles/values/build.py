# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role build computes."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from typing import Any


def index_archives(results: Iterable[Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """The filter _kept_archives: return product -> file and checksum, from the module find's results. Each build has a directory of its own."""
    index = {}
    for result in results:
        path, checksum = result["files"][0]["path"], result["files"][0]["checksum"]
        index[result["item"]["key"]] = {
            "file": f"{checksum[:12]}/{os.path.basename(path)}",
            "checksum": f"sha256:{checksum}",
        }
    return index
