# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose the sources of a backup, describe it in a manifest, and check whether a cluster can be restored from it."""

from __future__ import annotations

import contextlib
import glob
import hashlib
import json
import os
import re
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime

from ansible_collections.aurora.cluster.plugins.module_utils._agents.reconciliation import job_counts
from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED, JAVA
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import list_divergences
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.restore import (
    describe_sources,
    list_missing_jobs,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import unreadable
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import find_damaged_file
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.mounts import get_mounts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.resize import within
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.restoring import needs_backup
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import leads
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import is_first_time, warn

MANIFEST = "manifest.json"


def _seen(hostvars: Mapping, host: str, component: str) -> dict:
    return find_look(hostvars[host], component)


def backup_sources(groups: Mapping[str, list[str]], hostvars: Mapping) -> dict[str, str]:
    """Return ensemble -> its leader, which holds all state that the members agreed on.

    The value is "" if there is no leader or more than one. Several leaders mean that the cluster is partitioned and one leader is stale.
    A single member has all the state even while it is down, for example after a failed upgrade.
    """

    def knows_all(component: str, host: str) -> bool:
        seen, alone = _seen(hostvars, host, component), len(groups[component]) == 1
        return bool(seen) and (leads(hostvars[host], component) or (alone and seen["settings"] is not None))

    found = {
        component: [host for host in groups[component] if knows_all(component, host)]
        for component in ENSEMBLES
        if groups.get(component)
    }
    return {component: hosts[0] if len(hosts) == 1 else "" for component, hosts in found.items()}


def list_damaged_sources(sources: Mapping[str, str], hostvars: Mapping) -> list[str]:
    """Return a refusal for each source whose files no restore could use, or may lack data."""
    refusals = [
        f"{problem}. A backup could have the wrong data. aurora.cluster.status prints the remedy."
        for problem in list_divergences(hostvars)
    ]
    for component, host in sources.items():
        if host and (unmounted := get_mounts(_seen(hostvars, host, component)).refusal):
            refusals.append(f"{host}: the state of {component} cannot be saved. {unmounted}")
        elif host and (file := find_damaged_file(_seen(hostvars, host, component))):
            refusals.append(
                f"{host}: {component} cannot read its state ({file}), so its backup could not be restored. "
                "aurora.cluster.status prints the remedy."
            )
    return refusals


def cluster_backups(directory: str, cluster: str) -> list[str]:
    """Return the paths of a cluster's backups in a directory of the controller, the oldest first."""
    names = os.listdir(directory) if os.path.isdir(directory) and os.access(directory, os.R_OK) else []
    ours = re.compile(re.escape(str(cluster)) + r"-\d{8}T\d{6}Z")
    found = [os.path.join(directory, name) for name in sorted(names) if ours.fullmatch(name)]
    return [path for path in found if os.path.isfile(os.path.join(path, MANIFEST)) and not _report_emptied(path)]


def _report_emptied(backup: str) -> bool:
    """Warn if a power cut has emptied a file of a backup, and return whether it has. No run then offers, counts or prunes the backup."""
    files = [os.path.join(backup, MANIFEST), *sorted(glob.glob(f"{glob.escape(backup)}/*.tar.gz"))]
    empty = [file for file in files if os.path.isfile(file) and not os.path.getsize(file)]
    if empty and is_first_time(f"empty {backup}"):
        warn(f"{empty[0]} is empty, so this backup cannot be restored. Take a new backup, and delete {backup}.")
    return bool(empty)


def backup_contents(directory: str) -> dict:
    """Return a backup's manifest; {} if the directory is not a backup or the manifest cannot be read."""
    try:
        with open(os.path.join(directory, MANIFEST), encoding="utf-8") as stream:
            manifest = json.load(stream)
    except (OSError, ValueError):
        return {}
    if not isinstance(manifest, dict) or not manifest.keys() >= {"cluster", "made", "components", "files"}:
        return {}
    if not isinstance(manifest["made"], str):  # up to release 0.2, this was not a timestamp
        found = re.search(r"-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$", directory.rstrip("/"))
        manifest["made"] = "{}-{}-{}T{}:{}:{}Z".format(*found.groups()) if found else "an unknown time"
    return manifest


def age(backup: str) -> str:
    """Return how old a backup is, by its name: "40 minutes", "3 hours", "12 days"."""
    made = datetime.strptime(backup[-16:], "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC)
    minutes = int((datetime.now(UTC) - made).total_seconds() // 60)
    return next(
        f"{minutes // length} {unit}"
        for length, unit in ((1440, "days"), (60, "hours"), (1, "minutes"))
        if minutes >= 2 * length or length == 1
    )


def _archive(seen: Mapping) -> str:
    """Return the name of the archive that a component's own program comes from; "" if it does not come from an archive."""
    own = next(iter(seen["wanted"].get("programs", [])), {})
    return seen.get("archive_names", {}).get(own.get("directory"), "")


def _deployed(seen: Mapping) -> list[dict]:
    """Return the programs that a component should have, with their installed versions."""
    there = {"version": seen["packages"], "file": seen.get("archive_names", {})}
    return [
        {**program, "file": there["file"].get(program["directory"]) or program.get("file", "")}
        if "directory" in program
        else {**program, "version": there["version"].get(program.get("name"), "")}
        for program in seen["wanted"]["programs"]
    ]


def _too_old_or_new(component: str, saved: Mapping, seen: Mapping) -> str:
    """Return why the installed programs cannot read a component's data in a backup, or "". Backups up to release 0.2 do not record archives."""
    kinds = [saved.get("kind", ""), seen.get("kind", "")]
    if all(kinds) and kinds[0] != kinds[1]:
        title = {EMBEDDED: "the embedded Aurora scheduler", JAVA: "the upstream scheduler"}
        return (
            f"The backup was taken from {title[kinds[0]]}, but this cluster runs {title[kinds[1]]}, which would start without any jobs. "
            f"Deploy {title[kinds[0]]}, then run this again."
        )
    programs = _deployed(seen)
    archives = {program["directory"]: saved.get("archive", "") for program in programs if "directory" in program}
    before = {"packages": saved["packages"], "archive_names": archives}
    return unreadable(component, {"state": True, "wanted": {"programs": programs}, **before})


def compute_checksums(directory: str, names: Iterable[str]) -> dict[str, str]:
    """Return file name -> SHA-256, without the files that cannot be read."""
    checksums = {}
    for name in names:
        with contextlib.suppress(OSError), open(os.path.join(directory, name), "rb") as stream:
            checksums[name] = hashlib.file_digest(stream, "sha256").hexdigest()
    return checksums


def backup_manifest(sources: Mapping[str, str], hostvars: Mapping, files: dict, cluster: str, made: str) -> dict:
    """Return the manifest of a backup. files: name -> checksum."""
    components = {}
    for component, host in sources.items():
        seen = _seen(hostvars, host, component)
        components[component] = {
            "from": host,
            "directories": len(seen["directories"]),
            "packages": seen["packages"],
            "archive": _archive(seen),
            "kind": seen.get("kind", ""),
            "security": seen["settings"].get("security", ""),
        }
    return {"cluster": str(cluster), "made": made, "components": components, "files": files}


def backup_components(chosen: list[str], groups: Mapping[str, list[str]], hostvars: Mapping) -> list[str]:
    """Return the ensembles to restore from a backup: the chosen ensembles, and ensembles that have lost too much state to continue."""

    def goes_on(component: str) -> bool:
        looks = {host: _seen(hostvars, host, component) for host in groups[component]}
        return not needs_backup(component, looks, groups[component])

    return [
        component
        for component in ENSEMBLES
        if groups.get(component) and (component in chosen or not goes_on(component))
    ]


def backup_problems(
    manifest: Mapping,
    files: Mapping[str, str],
    groups: Mapping[str, list[str]],
    hostvars: Mapping,
    cluster: str,
    restored: list[str],
) -> list[str]:
    """Return the reasons why a cluster must not be restored from a backup, one message each. restored: the ensembles to restore."""
    if manifest["cluster"] != str(cluster):
        return [f"The backup belongs to cluster {manifest['cluster']}, not {cluster} (aurora_cluster_name)."]
    found = []
    needed = [
        f"{component}-{index}.tar.gz"
        for component in restored
        for index in range(manifest["components"].get(component, {"directories": 0})["directories"])
    ]
    for name, checksum in {**dict.fromkeys(needed, "unknown"), **manifest["files"]}.items():
        if files.get(name, "") != checksum:
            found.append(f"{name} is {'corrupt' if files.get(name) else 'missing'}. Use a different backup.")
    for component in restored:
        if component not in manifest["components"]:
            found.append(f"The backup contains no {component} data. Remove {component} from restore_components.")
            continue
        saved, looks = (
            manifest["components"][component],
            {host: _seen(hostvars, host, component) for host in groups[component]},
        )
        found += [f"{host}: {why}" for host, seen in looks.items() if (why := within(seen["directories"]))]
        others = [host for host, seen in looks.items() if len(seen["directories"]) != saved["directories"]]
        if others:
            now = looks[others[0]]["directories"]
            found.append(
                f"The number of {component} data directories has changed from {saved['directories']} in the backup to {len(now)} on {', '.join(others)} "
                f"({', '.join(now)}). Redeploy with the original directory layout, then run this again."
            )
        deployed = [seen for seen in looks.values() if seen["settings"] is not None]
        seen = (deployed or list(looks.values()))[0]
        if component == "zookeeper" and saved["security"] and not (seen["settings"] or {}).get("security"):
            found.append(
                "The backup was taken from a secured cluster, so ZooKeeper would reject all unauthenticated writes. "
                "Secure this cluster as well (aurora_cluster_security), then run this again."
            )
        if refusal := _too_old_or_new(component, saved, seen):
            found.append(refusal)
    return found


def _tasks(reconciled: Mapping) -> str:
    """Return a message on whether the tasks of the jobs run."""
    if "waiting" not in reconciled:
        return "Aurora may take up to two minutes to restart the tasks."
    count, waiting = reconciled["tasks"], reconciled["waiting"]
    if not waiting:
        return f"All {count} tasks are running." if count > 1 else "The task is running."
    listed = "; ".join(waiting[:10]) + ("; …" if len(waiting) > 10 else "")
    return f"{len(waiting)} of {count} tasks are not running yet: {listed}"


def restored(
    manifest: Mapping,
    members: Mapping,
    summary: object = None,
    reconciled: Mapping | None = None,
    running: Iterable[str] = (),
) -> str:
    """Return a summary of what the restored cluster contains.

    members: as cluster_state returns them. summary: Aurora's reply to getJobs, if there is one.
    reconciled: the result of aurora_reconciliation, if there is one. running: the names of the tasks before the restore.
    After a restore from survivors, the manifest has only their names, as `sources`.
    """
    counts = [answer.get("nodes") for answer in members.get("zookeeper", {}).values() if answer["mode"] in LEADING]
    there = [f"{count} znodes" for count in counts if count is not None]
    # The embedded scheduler answers that call only in Aurora's own protocol. Here, it returns its jobs in a list.
    result = summary.get("result") if isinstance(summary, Mapping) else None
    result = result if isinstance(result, Mapping) else {}
    jobs = (reconciled or {}).get("jobs")
    if jobs is None and "getJobsResult" in result:
        jobs = job_counts(result["getJobsResult"].get("configs", []))
    if jobs is not None:
        of_whom = ", ".join(f"{role}: {count}" for role, count in sorted(jobs.items()))
        there.append(f"{sum(jobs.values())} job{'s'[: sum(jobs.values()) != 1]}{of_whom and f' ({of_whom})'}")
    source = f"the backup from {manifest['made']}" if "made" in manifest else describe_sources(manifest["sources"])
    data = "the data from that backup" if "made" in manifest else "that state"
    has = f"RESTORED: {source}. The cluster has {' and '.join(there) or data}."
    if reconciled and "job_keys" in reconciled and (missing := list_missing_jobs(running, reconciled["job_keys"])):
        has += f" These jobs ran before, and Aurora no longer has them: {', '.join(missing)}."
    if reconciled and reconciled.get("strays"):
        return has
    idle = reconciled is not None and reconciled.get("tasks") == 0
    return f"{has} {_tasks(reconciled or {})}" if jobs and not idle else has
