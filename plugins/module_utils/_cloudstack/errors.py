# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What went wrong with a CloudStack cloud, in one sentence that says what to do about it."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import network
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import (
    BUSY,
    REFUSED,
    CloudError,
    clock_skew,
    retry_after,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer

# Servers refuse a request whose expiry, ten minutes ahead, has passed or lies more than 15 minutes ahead.
CLOCK_SKEW = 240
LIMIT = "The account has reached a resource limit: delete unused resources or request a higher limit."
SECOND_FACTOR = "The account requires two-factor authentication: use the API key of a service account."
BY_CODE = {
    411: SECOND_FACTOR,
    429: "Run fewer concurrent API clients on this account, or ask your cloud provider to raise api.throttling.max.",
    432: "This API command is not available to the account.",
    511: SECOND_FACTOR,
    530: "The details are in the management server log. Send the command name and the time of the error to your cloud provider.",
    531: "The account does not have the required permission: contact the domain administrator.",
    532: LIMIT,
    533: "The cloud has insufficient capacity: try again later, or use a different zone or a smaller offering.",
    534: "A cloud resource is currently unavailable: try again later, or use a different zone.",
    535: LIMIT,
    536: "The resource is still in use: remove the resources that depend on it first.",
    537: "Another rule already uses that address or port: remove the rule, or use a different address or port.",
}
# What the text tells better than the code.
BY_TEXT = (
    (
        r"zone .*\bdisabled\b|\bdisabled\b.* zone",
        "The zone is not accepting new machines: use a different zone, or contact your cloud provider.",
    ),
    (r"maximum number|resource limit|limit (is|has been) (reached|exceeded)|exceed\w* .*\blimit\b", LIMIT),
    (
        r"unable to acquire guest ip",
        "The private address is taken, or the network has none left. A destroyed machine keeps its address until it is expunged: "
        "use a different address, or ask your cloud provider to expunge the machine.",
    ),
    (r"find a job by id", "The cloud no longer has a record of the job: run again to check the result."),
    (r"delete ?protection", "To delete the resource, first disable its delete protection in the cloud."),
    (
        r"host ?name .* already exists",
        "Another machine in this network already has this name. In a shared network, that machine may belong to another account. "
        "It may also have been destroyed but not yet expunged: then `cs listVolumes` (in a project, with projectid=ID) shows its "
        "virtualmachineid, and `cs --post updateVirtualMachine id=ID name=ANOTHER-NAME` frees the name. "
        "Otherwise use a different name, for example with your cluster name at its end.",
    ),
)


class CloudStackError(CloudError):
    cloud = "CloudStack"


def _remedy(code, text, settings, skew):
    origin = settings.origin("key")
    if code == 401:
        if skew is not None and abs(skew) > CLOCK_SKEW:
            way = "ahead of" if skew > 0 else "behind"
            return f"The local clock is {abs(skew):.0f} s {way} the server clock, which invalidates signed requests: synchronise the clock."
        return f"Check the API key (from {origin}) and its secret, and make sure the account is allowed to run this command."
    if code == 403:
        return (
            "The endpoint no longer accepts CloudStack API requests, or is blocking your IP address. Exoscale shut down its CloudStack API on"
            f" 1 May 2024. Ask your cloud provider whether {settings.endpoint} is still a valid CloudStack endpoint."
        )
    if code in (404, 405):
        return f"Check the endpoint {settings.endpoint}; its path is usually /client/api."
    # A limit of requests is none of machines.
    for pattern, remedy in BY_TEXT if code != 429 else ():
        if re.search(pattern, text, re.IGNORECASE):
            return remedy
    return BY_CODE.get(code, BUSY if (code or 0) >= 500 else REFUSED)


def is_error(answer):
    return bool(answer.get("errorcode") or answer.get("errortext"))


def from_answer(command, status, headers, error, settings, now):
    """The error of an answer in which the API itself spoke, `error` being its errorcode and errortext."""
    text = str(error.get("errortext") or "the server gave no reason")
    # An error may come with status 200, and without a code.
    code = integer(error.get("errorcode")) or (status if status >= 400 else None)
    detail = error.get("cserrorcode")
    # 9999 stands for "no finer code".
    detail = f"cserrorcode {detail}" if str(detail).isdigit() and str(detail) not in ("9999", str(code)) else None
    remedy = _remedy(code, text, settings, clock_skew(headers, now))
    result = CloudStackError(command, text, remedy, code, detail=detail)
    if code == 429 or status == 429:
        result.retry_after = retry_after(text, headers)
    elif status in (502, 503, 504):
        result.passing = result.outcome_unknown = True
    return result


def from_page(command, status, headers, body, settings):
    """The error of an answer that is not the API's."""
    remedies = {
        429: BY_CODE[429],
        None: "Check the endpoint (its path is usually /client/api), HTTPS_PROXY and NO_PROXY.",
    }
    return network.from_page(CloudStackError, command, status, headers, body, settings.endpoint, remedies)


def unexpected(command, value, settings):
    """The error of an answer that is JSON and not the object that an answer is."""
    kind = {list: "an array", str: "a string", bool: "a boolean", int: "a number", float: "a number"}.get(
        type(value), "null"
    )
    return CloudStackError(
        command,
        f"{settings.endpoint} returned {kind} instead of a JSON object",
        "This is not a valid CloudStack response: check the endpoint, and report the problem to your cloud provider.",
    )
