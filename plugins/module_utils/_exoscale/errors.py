# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What went wrong at Exoscale, in one sentence that says what to do about it."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import rows
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import (
    BUSY,
    REFUSED,
    CloudError,
    clock_skew,
    retry_after,
)

# Requests are signed for ten minutes. A clock that is further off makes them expire before they arrive.
CLOCK_SKEW = 240
LIMIT = "The organisation has reached its quota: delete unused resources, or ask Exoscale to increase the quota."
PROTECTED = "The instance has delete protection enabled. Disable the protection (`exo compute instance update NAME --protection=false`) and run again."
GONE = "The resource was deleted during this run. Run again."
# By the reason of an operation that failed.
REASONS = {
    "busy": "Another operation on this resource is still running: run again.",
    "conflict": "The resource was modified concurrently or is in use: run again.",
    "forbidden": "The API key's role does not permit this operation: update the role policy, or use a different key.",
    "interrupted": "Run again.",
    "not-found": GONE,
    "partial": "The operation was only partially completed: run again.",
    "unavailable": (
        "Exoscale has insufficient capacity: try again later, or use a different zone, a smaller offering or smaller anti-affinity groups."
    ),
}


class ExoscaleError(CloudError):
    cloud = "Exoscale"


def _by_text(text):
    """What to do where the words of a refusal say more than its number."""
    if re.search(r"\b(quota|limit)", text, re.IGNORECASE):
        return LIMIT
    return PROTECTED if re.search(r"\bprotect", text, re.IGNORECASE) else ""


def _remedy(operation, status, text, headers, settings, now):
    if status == 429:
        return "Run fewer concurrent API clients in this organisation."
    if remedy := _by_text(text):
        return remedy
    if status in (401, 403):
        skew = clock_skew(headers, now)
        if skew is not None and abs(skew) > CLOCK_SKEW:
            way = "ahead of" if skew > 0 else "behind"
            return f"The local clock is {abs(skew):.0f} s {way} the server clock, which invalidates signed requests: synchronise the clock."
        return f"Check the API key (from {settings.origin('key')}) and its secret, and make sure the key's role permits {operation}."
    if status == 404:
        named = operation.startswith(("get-", "update-", "start-", "delete-", "attach-"))
        return GONE if named else f"Check the endpoint {settings.endpoint}."
    return BUSY if status >= 500 else REFUSED


def from_answer(operation, status, headers, text, settings, now):
    """The error of an answer in which the API itself spoke; `now` is the time, seconds since 1970."""
    remedy = _remedy(operation, status, text, headers, settings, now)
    passing = status >= 500 and status != 501
    error = ExoscaleError(operation, text, remedy, status, passing=passing, outcome_unknown=passing)
    if status == 429:
        error.retry_after = retry_after(text, headers)
    return error


def from_operation(operation, answer, text):
    """The error of an operation that ended in failure or timeout. `text` is its message, without secrets."""
    state, reason = answer.get("state"), rows.text(answer.get("reason"))
    remedy = _by_text(text) or REASONS.get(
        reason, f"Contact Exoscale support and quote operation ID {answer.get('id')}."
    )
    if state == "timeout":
        remedy = "The operation timed out on the Exoscale side. Run again to check the result."
    code = ", ".join(filter(None, (state, reason)))
    # What took too long may still come to an end.
    return ExoscaleError(operation, text or "no reason given", remedy, code, outcome_unknown=state == "timeout")
