# SPDX-License-Identifier: GPL-3.0-or-later
"""What the threads of a task tell the thread that runs it."""

from __future__ import annotations

import math
from typing import NamedTuple


class Ended(NamedTuple):
    process: str
    code: int


class Healthy(NamedTuple):
    message: str


class Stop(NamedTuple):
    """Why a task has to end before its processes do."""

    state: str
    message: str
    patience: float = math.inf  # seconds for all steps of the stop

    def add_sentence(self, sentence: str) -> Stop:
        if not sentence:
            return self
        return self._replace(message=f"{self.message.rstrip('.')}. {sentence.strip()}")


Event = Ended | Healthy | Stop
