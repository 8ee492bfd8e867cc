# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Put together the look at one component. params are the options of component_facts, which also documents the result."""

from __future__ import annotations

import os
import time
from dataclasses import asdict

from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import is_policy_left
from ansible_collections.aurora.cluster.plugins.module_utils._apt.programs import find_missing_programs
from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look import (
    certificates,
    clashes,
    last_error,
    look,
    missing_settings,
    scheduler_program,
)
from ansible_collections.aurora.cluster.plugins.module_utils._look.answer import ask_daemon
from ansible_collections.aurora.cluster.plugins.module_utils._look.data import list_their_data, state_of
from ansible_collections.aurora.cluster.plugins.module_utils._look.log_members import read_log_members
from ansible_collections.aurora.cluster.plugins.module_utils._look.mounts import see_mounts
from ansible_collections.aurora.cluster.plugins.module_utils._look.parent_directories import cut_off
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import compare_netrc
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import Ownership, list_recorded_packages
from ansible_collections.aurora.cluster.plugins.module_utils._stored.damage import judge_history
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import History
from ansible_collections.aurora.cluster.plugins.module_utils._stored.registration import read_registration


def list_changing(seen: dict) -> list[str]:
    """Return the paths that a deployment would give new content or a mask."""
    daemons = seen["daemons"].values()
    differences = [item for part in (seen, *daemons) for item in part["differs"].items()]
    masks = [f"{look.UNITS}/{unit}" for daemon in daemons for unit in daemon["unmasked"]]
    return [path for path, difference in differences if difference in ("content", "missing")] + masks


def _add_programs(run: look.Run, params: dict, seen: dict) -> None:
    programs = [*params["wanted"].get("programs", []), *({"name": name} for name in params["packages"])]
    programs += ({"directory": directory} for directory in params["archives"])
    seen["packages"] = look.packages(run, [program["name"] for program in programs if "name" in program])
    unpacked = [program["directory"] for program in programs if "directory" in program]
    seen["archives"] = {directory: look.archive(directory) for directory in unpacked}
    seen["archive_names"] = {directory: look.archive_name(directory) for directory in unpacked}
    missing, ours = find_missing_programs(run, seen["packages"]), list_recorded_packages()
    seen["damaged_packages"] = missing
    seen["missing_programs"] = [path for name in missing if name in ours for path in missing[name]]
    seen["left_policy"] = is_policy_left(run)
    schedules = params["component"] == "aurora_scheduler"
    seen["program"] = scheduler_program.started_by(f"{look.UNITS}/aurora-scheduler.service") if schedules else ""
    seen["kind"] = scheduler_program.of_program(seen["program"]) if seen["program"] else ""


def _add_settings(run: look.Run, params: dict, seen: dict) -> None:
    if params["settings"]:
        try:
            seen["settings"] = look.settings(**params["settings"], systemd=look.version(run))
            seen["problems"] += (
                missing_settings.left_unsaid(params, seen["settings"]) if seen["settings"] is not None else []
            )
        except (OSError, ValueError) as error:
            seen["problems"].append(f"Cannot read {params['settings']['path']}: {error}")
    seen.update(state_of(params["state"], seen["settings"]))
    seen["their_data"] = list_their_data(params["state"], seen)


def _add_daemons(run: look.Run, params: dict, seen: dict) -> None:
    seen["daemons"] = {
        daemon["unit"]: look.daemon(run, daemon, daemon["packages"], daemon["archives"]) for daemon in params["daemons"]
    }
    paths = [path for owner in (*params["daemons"], params) for path in owner["files"]]
    seen["certificates"] = certificates.read_expiry(run, paths)
    expired = {path for path, end in seen["certificates"].items() if end < time.time()}
    for daemon in params["daemons"]:
        seen["daemons"][daemon["unit"]]["expired"] = sorted(expired.intersection(daemon["files"]))
    seen["units"] = look.our_units()
    seen["problems"] += missing_settings.without_settings(params, seen)
    seen["unwanted"] = look.unwanted_units(params["component"], seen["daemons"])


def _add_files(run: look.Run, params: dict, seen: dict) -> None:
    differences = {path: look.file_difference(path, file) for path, file in params["files"].items()}
    seen["differs"] = {path: difference for path, difference in differences.items() if difference}
    if (roles := params.get("job_roles")) is not None:
        changes = _job_roles.describe_changes(roles, params["files"], seen["differs"])
        conflicts = _job_roles.find_conflicts(roles) + _job_roles.find_obstacles(run, params["files"])
        seen["job_roles"] = {"changes": changes, "conflicts": conflicts}
    if params.get("claim"):
        seen["ownership"] = Ownership(**params["claim"]).describe(run, list_changing(seen))
    if params.get("netrc"):  # after the ownership, because the rest of that file is the user's
        seen["differs"].update(compare_netrc(**params["netrc"]))
    seen["foreign"] = look.digests_below(params["foreign"])
    seen["missing"] = [path for path in params["needed"] if not os.path.exists(path)]


def _add_clashes(run: look.Run, params: dict, seen: dict) -> None:
    seen["clashes"], seen["missing_accounts"] = [], []
    is_deployed = seen["settings"] is not None
    serves = bool(seen["answer"] and seen["answer"]["healthy"])
    for daemon in params["daemons"] if params["state"] else []:
        found = seen["daemons"][daemon["unit"]]
        seen["clashes"] += clashes.list_clashes(run, daemon["files"], found, params["state"], is_deployed, serves)
        seen["missing_accounts"] += clashes.find_missing_accounts(daemon["files"])
        if is_deployed and all(seen["packages"].values()):
            seen["clashes"] += clashes.find_unknown_owners(daemon["files"], params.get("job_roles") or {})


def _add_mounts(params: dict, seen: dict) -> None:
    seen["mounts"] = asdict(see_mounts(params, seen))
    if seen["mounts"]["refusal"]:  # what lies beneath an absent disk says nothing about the data, which is not lost
        seen["state"] = None
        if "history" in seen:
            seen["history"] = asdict(History())


def see(run: look.Run, params: dict) -> dict:
    """Return the facts about the component."""
    seen: dict = {"problems": [], "settings": None, "wanted": params["wanted"]}
    unit = params["daemons"][0]["unit"] if params["daemons"] else ""
    _add_programs(run, params, seen)
    _add_settings(run, params, seen)
    _add_daemons(run, params, seen)
    _add_files(run, params, seen)
    seen["answer"] = ask_daemon(run, params, unit, seen)
    _add_clashes(run, params, seen)
    if params["component"] == "mesos_slave" and seen["state"] and list_changing(seen):
        seen["registration"] = read_registration(seen["directories"][0])
    if params["component"] == "mesos_master" and seen["answer"]:
        seen["log_members"] = read_log_members()
    if params["component"] in ENSEMBLES and seen["directories"]:
        history = judge_history(
            params["component"],
            seen["directories"],
            seen["answer"] or {},
            lambda: bool(unit) and last_error.read_last_error(run, unit)["unreadable"],
        )
        seen["history"] = asdict(history)
    _add_mounts(params, seen)
    return seen


def list_warnings(run: look.Run, params: dict, seen: dict) -> list[str]:
    """Return what is wrong on the machine, and what no run changes."""
    warnings = []
    for daemon in params["daemons"] if params["state"] else []:
        for path in clashes.list_dropped_files(daemon["unit"], daemon["files"]):
            warnings.append(
                f"{path} is no longer one of the role's files. It stays on the machine: remove it, but only after a run has rewritten {daemon['unit']}"
            )
    if params["component"] == "mesos_slave":
        warnings += [said for path in seen["directories"] for said in cut_off(path)]
        warnings += _job_roles.find_copies(params["job_roles"] or {})
        warnings += _job_roles.find_sudo_users(run, params["job_roles"] or {})
    for name, paths in seen["damaged_packages"].items():
        if paths[0] not in seen["missing_programs"]:
            warnings.append(
                f"{paths[0]} is missing, and this collection did not install its package: run `apt-get reinstall {name}`"
            )
    return warnings
