# SPDX-License-Identifier: GPL-3.0-or-later
"""The refusal to work with a job whose executor data the scheduler hides from this login."""

from typing import Any

from ..common.hidden import has_marker
from .exit_codes import API_ERROR, Exit

REFUSAL = (
    "The job's processes are hidden from your login, so it cannot be copied, compared or deployed. "
    "Ask the operator to add your login to the job's role"
)


def refuse_hidden(value: Any) -> None:
    """End the command if the marker is anywhere in what a scheduler has answered, or is about to get."""
    if has_marker(value):
        raise Exit(API_ERROR, REFUSAL)
