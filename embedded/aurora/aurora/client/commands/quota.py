# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora quota`, and quotas as `aurora-admin` sets them: what the production jobs of a role may use together."""

import argparse
import json
import re
from typing import Any

from ..client import Api
from ..exit_codes import BAD_PARAMETER, Exit, tell
from .command import Command

UNITS = {
    "numCpus": ("CPU", " core(s)"),
    "ramMb": ("RAM", " MB"),
    "diskMb": ("Disk", " MB"),
    "numGpus": ("GPU", " GPU(s)"),
}
TITLES = {
    "quota": "Allocated",
    "prodSharedConsumption": "Production shared pool resources consumed",
    "prodDedicatedConsumption": "Production dedicated pool resources consumed",
    "nonProdSharedConsumption": "Non-production shared pool resources consumed",
    "nonProdDedicatedConsumption": "Non-production dedicated pool resources consumed",
}
MEGABYTES = {"": 1, "K": 2**-10, "M": 1, "G": 2**10, "T": 2**20}


def amounts(aggregate: dict[str, Any]) -> dict[str, float]:
    """{"numCpus": 2.0, …}, in the order in which they are shown."""
    found = {name: value for resource in aggregate.get("resources", []) for name, value in resource.items()}
    return {name: found[name] for name in UNITS if name in found}


def get(command: Command) -> None:
    if len(command.parts) != 1:
        raise Exit(BAD_PARAMETER, f"Invalid role {command.options.key}: expected CLUSTER/ROLE")
    result = command.api.call("getQuota", ownerRole=command.parts[0])
    if command.options.write_json:
        print(json.dumps(result))
        return
    for name, title in TITLES.items():
        if shown := amounts(result.get(name) or {}):
            print(f"{title}:", *(f"  {UNITS[n][0]}: {v:g}{UNITS[n][1]}" for n, v in shown.items()), sep="\n")


def megabytes(text: str) -> float:
    """10G, 512MB, or megabytes without a unit."""
    if found := re.fullmatch(r"(\d+(?:\.\d+)?)\s*([KMGT]?)i?B?", text, re.IGNORECASE):
        return float(found[1]) * MEGABYTES[found[2].upper()]
    raise argparse.ArgumentTypeError(f"invalid size {text}: expected a value such as 512M, 10G or 1T")


def put(api: Api, role: str, wanted: dict[str, float]) -> None:
    resources = [{"numCpus": wanted["numCpus"]}, {"ramMb": int(wanted["ramMb"])}, {"diskMb": int(wanted["diskMb"])}]
    api.call("setQuota", ownerRole=role, quota={"resources": resources})


def set_(api: Api, given: argparse.Namespace) -> None:
    wanted = {"numCpus": given.cpu, "ramMb": given.ram, "diskMb": given.disk}
    put(api, given.role, wanted)
    tell(f"Quota for {given.role}: {', '.join(f'{UNITS[n][0]} {v:g}{UNITS[n][1]}' for n, v in wanted.items())}")


def increase(api: Api, given: argparse.Namespace) -> None:
    now = amounts(api.call("getQuota", ownerRole=given.role).get("quota", {}))
    more = {"numCpus": given.cpu, "ramMb": given.ram, "diskMb": given.disk}
    wanted = {name: now.get(name, 0) + value for name, value in more.items()}
    wanted["numCpus"] = max(wanted["numCpus"], round(wanted["numCpus"], 9))  # 0.7 + 0.1 is less than 0.8
    put(api, given.role, wanted)
    tell(f"Quota for {given.role}: {', '.join(f'{UNITS[n][0]} {now.get(n, 0):g} -> {v:g}' for n, v in wanted.items())}")
