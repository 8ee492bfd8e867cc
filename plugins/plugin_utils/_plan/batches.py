# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The batches that Ansible's keyword `serial` makes of a play's hosts."""

from __future__ import annotations

from typing import Any

from ansible.utils.helpers import pct_to_int


def split_batches(hosts: list[str], serial: Any) -> list[list[str]]:
    waiting = list(hosts)
    sizes = [pct_to_int(size, len(waiting)) for size in (serial if isinstance(serial, list) else [serial])] or [1]
    batches: list[list[str]] = []
    while waiting:
        size = max(sizes[min(len(batches), len(sizes) - 1)], 1)
        batches.append(waiting[:size])
        waiting = waiting[size:]
    return batches
