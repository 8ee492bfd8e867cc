# SPDX-License-Identifier: GPL-3.0-or-later
"""An extract of what CloudStack 4.22.1.0 answered, and the functions that reduce an answer to that form.

A line of recorded.jsonl is one of these. The server's ids are replaced by id-N.

{"kind": …, "fields": …}                 the fields that users got for this kind of object, with their types
{"server": "new"}                        the following requests went to a new installation
{"step": …, "account": …}                who sent the following requests
[COMMAND, PARAMETERS, STATUS, SUMMARY]   a request and its answer
"""

from __future__ import annotations

import json
from pathlib import Path

# What a cloud offers is its provider's choice. Of these listings, only the verdict and the fields count.
OFFERS = ("listZones", "listServiceOfferings", "listDiskOfferings", "listTemplates", "listProjects", "listNetworks")
COMPARED = (
    *("id", "jobid", "ruleid", "jobstatus", "jobresultcode", "errorcode", "cserrorcode", "success", "count"),
    *("name", "state", "vmname", "vmstate", "group", "keypairs", "issourcenat", "isstaticnat", "virtualmachinename"),
    *(
        "virtualmachinecount",
        "protocol",
        "startport",
        "publicport",
        "allowuserexpungerecovervm",
        "allowuserviewdestroyedvm",
    ),
)
# Maps whose keys are data, and not fields.
FREE_FORM = ("details", "serviceofferingdetails")
NOT_SUMMARISED = (*FREE_FORM, "tags", "nic")


def read_lines() -> list:
    return [json.loads(line) for line in Path(__file__).with_suffix(".jsonl").read_text().splitlines()]


def list_objects(value: object) -> list[dict]:
    return [one for one in (value if isinstance(value, list) else [value]) if isinstance(one, dict)]


def summarise(command: str, answer: dict, kind: str = "") -> dict:
    """Return the verdict, the error codes, and the ids and states of the objects in an answer."""
    if command in OFFERS:
        return {}
    summary = {field: answer[field] for field in COMPARED if field in answer}
    if kind:  # an object names the job that is working on it at that moment
        summary.pop("jobid", None)
        summary.pop("jobstatus", None)
    if kind == "volume":  # the rest is a number from the server's database
        summary["name"] = summary["name"][:4]
    if "expung" in answer.get("errortext", ""):  # the one error that the collection knows only by its text
        summary["errortext"] = answer["errortext"]
    for field, value in answer.items():
        if field not in NOT_SUMMARISED and kind != "virtualmachine" and (objects := list_objects(value)):
            summary[field] = [summarise(command, one, field) for one in objects]
    return summary


def collect_fields(answer: dict, found: dict[str, dict[str, set[str]]], kind: str = "answer") -> None:
    """Add the fields of an answer and their types to `found`, by the kind of object."""
    for field, value in answer.items():
        found.setdefault(kind, {}).setdefault(field, set()).add(type(value).__name__)
        for one in [] if field in FREE_FORM else list_objects(value):
            collect_fields(one, found, field if kind in ("answer", "jobresult") else f"{kind}.{field}")
