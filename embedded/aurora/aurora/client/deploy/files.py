# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs of many job files: `python3 -b -m aurora.client.deploy.files`, with PYTHONHASHSEED=0 as `aurora` has it.

Job files are programs. This program needs no scheduler and no login, so it can run as an ordinary user.
"""

import collections
import functools
import gc
import json
import os
import re
import sys
import tarfile
import urllib.parse
from pathlib import Path
from typing import Any

from ...common.states import KEY
from ...common.text import read_source
from ..job_files import config
from . import one_file
from .directories import Directories
from .isolation import Copy, ProcessEndedError, run_in_fork
from .scope import within
from .tracing import OF_THE_USER

PATIENCE = 60  # seconds for one file
COMPLETING = 600  # further seconds to complete its jobs
SAMPLE = "jobs = [Service(cluster='a', role='a', environment='a', task=SimpleTask('a', 'sleep %d' % 0.5))]"
JOBS = re.compile(r"^jobs\b", re.MULTILINE)
Plain = dict[str, Any]


class Files:
    """What all files below the working directory say together. Errors are collected, so that one run shows all."""

    def __init__(self, request: one_file.Request, copy: Copy | None = None, caller: str = "") -> None:
        """caller is the directory in which the user started the run."""
        self.request, self.copy, self.top, self.caller = request, copy, os.getcwd(), caller
        self.jobs: dict[str, Plain] = {}
        self.quotas: dict[str, Plain] = {}
        self.errors: list[str] = []
        self.notes: list[str] = []
        self.unreadable: dict[str, str] = {}  # file -> why it cannot be read by itself
        self.clusters = collections.Counter[str]()  # the number of jobs for each, selected or not
        self.elsewhere: dict[str, dict[str, str]] = {}  # another cluster -> its jobs -> their file
        self.keys: set[str] = set()  # the jobs for this cluster, selected or not
        self.helpers: set[str] = set()  # files without `jobs` that cannot have lost a job
        self.unselected_quotas: set[str] = set()
        self.included: set[str] = set()
        self.without_jobs: list[str] = []
        self.shared_notes: dict[str, list[str]] = {}  # note -> the files that it is about
        self.images: dict[str, str] = {}
        self.used: set[str] = set()
        self.listed: set[str] = set()
        self.packed: set[str] = set()
        self.unread: list[str] = []  # patterns for the keys of JSON jobs that were not read

    def read(self, path: str) -> None:
        """Take what one file says."""
        found = self.read_in_best_directory(path)
        variables = sorted({"USER" if name == "LOGNAME" else name for name in found["variables"]})
        self.included |= {*map(os.path.realpath, found["included"])} - {os.path.realpath(path)}
        if found["unreadable"]:
            missing = [name for name in variables if name not in OF_THE_USER]
            hint = f" (not in jobs_environment: {', '.join(missing)})" if missing else ""
            self.unreadable[path] = found["unreadable"] + hint
            return
        for name in variables:
            effect = "has the value of jobs_user" if name in OF_THE_USER else "is not set"
            self.shared_notes.setdefault(f"{name} is not in jobs_environment and {effect}", []).append(path)
        if found["runs_programs"]:
            note = "programs that a job file starts run on the devtools machine, without hidden files such as .git"
            self.shared_notes.setdefault(note, []).append(path)
        self.without_jobs += [path] if found["without_jobs"] else []
        if found["is_helper"]:
            self.helpers.add(path)
        self.errors += found["errors"]
        self.notes += found["notes"]
        self.clusters.update(found["clusters"])
        for cluster, key in zip(found["clusters"], found["keys"], strict=True):
            if cluster != self.request.cluster:
                self.elsewhere.setdefault(cluster, {})[key] = self.shorten_paths(path)
            else:
                self.keys.add(key)
        for role, amounts in found["quotas"]:
            if amounts is None:
                self.unselected_quotas.add(role)
                continue
            self.keep(self.quotas, role, {"file": path, "amounts": amounts}, "amounts", f"the quota for {role}")
        for key, job in found["jobs"]:
            self.keep(self.jobs, key, {**job, "file": path}, "data", f"{self.request.cluster}/{key}")

    def read_in_best_directory(self, path: str) -> Plain:
        """Read a file in the top directory. If it misses a file there, try its own directory, and then the caller's."""
        full = os.path.join(self.top, path)
        own, first = os.path.dirname(full), self.read_in(path, self.top)
        inside = [used for used in first["used"] if used.startswith(f"{self.top}/") and not used.startswith(f"{own}/")]
        twins = {used: own + used.removeprefix(self.top) for used in inside}
        self.used.update(twins.values())
        beside = [used for used, twin in twins.items() if os.path.isfile(twin)]
        if first["not_found"] or not all(map(os.path.exists, beside)):
            for directory in dict.fromkeys(other for other in (own, self.caller) if other not in ("", self.top)):
                if not (found := self.read_in(full, directory))["not_found"]:
                    return found
        for used in beside:
            if os.path.isfile(used) and not os.path.samefile(used, twins[used]):
                meant, other = (os.path.relpath(name, self.top) for name in (used, twins[used]))
                first["notes"].append(f"{path} reads {meant} in the top directory, not {other}")
        return first

    def read_in(self, path: str, directory: str) -> Plain:
        read = functools.partial(one_file.read_file, path, directory, self.request, self.images, PATIENCE)
        try:
            found: Plain = run_in_fork(read, PATIENCE + COMPLETING)
        except ProcessEndedError as error:
            found = one_file.make_empty_result(f"{path}: {error}")
        if self.copy and found["changes_files"]:
            self.copy.restore()
            os.chdir(self.top)
        self.images.update(found["images"])
        self.used.update(found["used"])
        self.listed.update(found["listed"])
        self.packed.update(found["packed"])
        return found

    def keep(self, kept: dict[str, Plain], key: str, new: Plain, what: str, name: str) -> None:
        """Files that include another one have its jobs too, so the same may come twice, but nothing else by the same name."""
        old = kept.setdefault(key, new)
        if old[what] != new[what]:
            where = "defined twice" if old["file"] == new["file"] else f"also defined in {old['file']}"
            self.errors.append(f"{new['file']}: {name} is {where} with different settings")

    def note_json(self, path: str) -> None:
        """Protect the jobs of a JSON file that the user has not listed. Call this after all job files are read."""
        keys = find_json_jobs(path, self.request.cluster)
        if keys := [key for key in keys if key not in self.jobs]:
            self.unread += keys
            which = "no job is removed" if within("?/?/?", keys) else "its jobs are not removed"
            self.notes.append(f"{path} was not read, and {which}. To deploy a JSON job, add the file to jobs_from")

    def is_part(self, path: str) -> bool:
        """Return whether a file only serves others: it may need names that the file has that includes it."""
        return os.path.realpath(path) in self.included and not JOBS.search(read_source(path))

    def result(self) -> Plain:
        """What was read, as plain data."""
        alone = [error for path, error in self.unreadable.items() if not self.is_part(path)]
        others = {name: count for name, count in self.clusters.items() if name != self.request.cluster}
        if others and self.request.cluster not in self.clusters:  # else all jobs of the cluster would be in no file
            alone.append(
                f"no jobs are defined for cluster {self.request.cluster}, only for {', '.join(sorted(others))}"
            )
        idle = [path for path in self.without_jobs if os.path.realpath(path) not in self.included]
        notes = [f"{path} does not define a `jobs` list and is not included by any other file" for path in idle]
        for note, paths in self.shared_notes.items():
            notes.append(f"{note}: {', '.join(paths[:3])}{f' and {len(paths) - 3} more' if paths[3:] else ''}")
        texts = {"errors": [*alone, *self.errors], "notes": [*notes, *self.notes]}
        texts = {name: [*dict.fromkeys(map(self.shorten_paths, found))] for name, found in texts.items()}
        for item in (*self.jobs.values(), *self.quotas.values()):
            item["file"] = self.shorten_paths(item["file"])
        return {
            "jobs": self.jobs,
            "quotas": self.quotas,
            "others": others,
            "unread": self.unread,
            "without_jobs": [self.shorten_paths(path) for path in idle if path not in self.helpers],
            "keys": sorted(self.keys),
            "elsewhere": self.elsewhere,
            "unselected_quotas": sorted(self.unselected_quotas),
            **texts,
        }

    def shorten_paths(self, text: str) -> str:
        """Return a text with paths from the top directory. Bytes that are not UTF-8 become escapes, which Ansible can pass on."""
        return text.replace(f"{self.top}/", "").encode(errors="backslashreplace").decode().replace("\\udc", "\\x")


def find_json_jobs(path: str, cluster: str) -> list[str]:
    """Return a pattern for each of the cluster's jobs in a JSON file. Unknown parts of a key match everything."""

    def make_pattern(value: Any) -> str:
        return value if isinstance(value, str) and re.fullmatch(r"[\w.-]+", value) else "*"

    with open(path, "rb") as stream:
        start = stream.read(config.LARGEST).replace(b"\0", b"")  # also of UTF-16
    if not (b'"task"' in start and b'"processes"' in start):
        return []
    try:
        config.check_size(path)
        found = json.loads(Path(path).read_bytes())
    except (config.UnreadableError, ValueError, RecursionError):
        return ["*"]
    found = found.get("jobs", [found]) if isinstance(found, dict) else found
    jobs = [job for job in found if isinstance(job, dict) and "task" in job] if isinstance(found, list) else []
    ours = [job for job in jobs if make_pattern(job.get("cluster")) in (cluster, "*")]
    return ["/".join(make_pattern(job.get(part)) for part in KEY) for job in ours]


def prepare_forks() -> None:
    """Read a sample job, so that the processes inherit filled caches and optimized bytecode."""
    for _time in range(10):
        names = dict[str, Any]()
        config.File.load_schema(names)
        config.exec_function(config.python2.read(SAMPLE, "sample", print), names)
        one_file.complete_job("", *config.named(names["jobs"], [])[0], [])
    gc.freeze()


def main() -> None:
    """Read {"cluster", "only", "archive"} from standard input, and print what the files say.

    `used`, `listed` and `packed` are the controller's paths that the files asked for, so that it can send the missing files.
    """
    answer = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)  # for whatever job files print
    asked = json.load(sys.stdin)
    with tarfile.open(asked["archive"]) as tar:
        manifest = json.load(tar.extractfile(tar.next()))  # type: ignore[arg-type]
    copy = Copy(asked["archive"], os.getcwd())
    os.chdir(copy.root + manifest["top"])
    environment = manifest["environment"]
    if user := environment.get("USER") or environment.get("LOGNAME"):  # getpass.getuser() looks at both
        environment = {"USER": user, "LOGNAME": user, **environment}
    directories = Directories(copy.root, manifest.get("packed", {}))
    request = one_file.Request(asked["cluster"], [*manifest["bind"].items()], asked["only"], environment, directories)
    files = Files(request, copy, manifest["caller"] and copy.root + manifest["caller"])
    prepare_forks()
    for path in manifest["jobs"]:
        files.read(path)
    for path in manifest["json"]:
        files.note_json(path)
    found = files.result()
    for name, paths in (("used", files.used), ("listed", files.listed)):
        inside = (path for path in paths if path.startswith(f"{copy.root}/") and "__pycache__" not in path)
        found[name] = sorted(urllib.parse.quote(os.fsencode(path.removeprefix(copy.root))) for path in inside)
    found["packed"] = sorted(urllib.parse.quote(os.fsencode(path.removeprefix(copy.root))) for path in files.packed)
    if any(path.removeprefix(copy.root) not in directories.answers for path in files.packed):
        found["errors"].append("Unpack needs aurora.cluster 1.2 or later on the controller")  # which reads again
    with answer:  # a job that names its own directory gets the controller's, as with `aurora`
        answer.write(json.dumps(found).replace(json.dumps(copy.root)[1:-1], ""))


if __name__ == "__main__":
    main()
