# SPDX-License-Identifier: GPL-3.0-or-later
"""The grace period of a health check, which the executor keeps and the client plans with."""

import math

PAUSE = 0.2  # seconds between two checks at least


def count_forgiven(initial_interval_secs: float, interval_secs: float) -> int:
    """Return how many of the first checks may fail. Apache Aurora counts checks too, so seconds would end tasks that it keeps."""
    return math.ceil(initial_interval_secs / max(interval_secs, PAUSE))
