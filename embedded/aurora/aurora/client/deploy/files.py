# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs of many job files, read in one process: `python3 -b -m aurora.client.deploy.files`, with PYTHONHASHSEED=0 as `aurora` has it.

Job files are programs. So this asks no scheduler and needs no login, and who runs it need not be the one who changes the cluster.
"""

import functools
import json
import os
import re
import signal
import sys
from collections.abc import Iterator
from typing import Any

from ...common.text import read_text
from ..job_files import config, describe, registry
from .scope import within

PATIENCE = 60  # seconds for one file
MB = 2**20
JOBS = re.compile(r"^jobs\b", re.MULTILINE)
Plain = dict[str, Any]


class Files:
    """What all files say together. Errors are collected, so that one run shows all."""

    def __init__(self, cluster: str, bindings: list[tuple[str, str]], only: list[str]) -> None:
        self.cluster, self.bindings, self.only = cluster, bindings, only
        self.jobs: dict[str, Plain] = {}
        self.quotas: dict[str, Plain] = {}
        self.errors: list[str] = []
        self.unreadable: dict[str, str] = {}  # file -> why it cannot be read by itself
        self.others: dict[str, int] = {}  # another cluster -> how many jobs are for it
        self.ours = 0  # how many are for this one, also of those that are not meant
        self.included: set[str] = set()
        self.without_jobs: list[str] = []

    def read(self, path: str) -> None:
        """Take what one file says."""
        signal.signal(signal.SIGALRM, late)
        signal.alarm(PATIENCE)
        try:
            with config.told(path):
                if path.lower().endswith(".json"):
                    jobs, hooks, quotas = *config.listed(path, True), {}
                else:
                    file = config.File(path)
                    self.included |= {included(*key.split("\0")) for key in file.loadables} - {os.path.normpath(path)}
                    jobs, hooks, quotas = (file.environment.get(name) for name in ("jobs", "hooks", "quotas"))
                if jobs is None and quotas is None:
                    self.without_jobs.append(path)
                found = config.named([*(jobs or [])], self.bindings)
                limits = [*self.limits(quotas or {})]
        except config.ConfigError as error:
            self.unreadable[path] = str(error)
            return
        finally:
            signal.alarm(0)
        for role, amounts in limits:
            self.keep(self.quotas, role, {"file": path, "amounts": amounts}, "amounts", f"the quota for {role}")
        for name, job in found:
            self.take(path, name, job, [*(hooks or [])])

    def take(self, path: str, name: str, job: Any, hooks: list[Any]) -> None:
        """Keep one job of a file, if it is for this cluster and meant."""
        cluster, _slash, key = name.partition("/")
        if cluster != self.cluster and not cluster.startswith("(no "):
            self.others[cluster] = self.others.get(cluster, 0) + 1
            return
        self.ours += 1
        if self.only and not within(key, self.only):
            return
        try:
            with config.told(path):
                try:
                    made = config.whole(path, job, hooks)
                    describe.key_of(made.data)
                    if made.data["service"]:  # which alone are updated
                        describe.settings(made.data)
                except (config.ConfigError, describe.JobError) as error:
                    raise config.ConfigError(f"{name}: {error}") from None
        except config.ConfigError as error:
            self.errors.append(str(error))
            return
        notes = describe.notes(made.data)
        if made.hooks:
            notes.append("hooks are skipped; they only run with the `aurora job` and `aurora update` commands")
        plain = {"file": path, "data": made.data, "ports": made.ports, "notes": notes}
        self.keep(self.jobs, key, plain, "data", name)

    def keep(self, kept: dict[str, Plain], key: str, new: Plain, what: str, name: str) -> None:
        """Files that include another one have its jobs too, so the same may come twice, but nothing else by the same name."""
        old = kept.setdefault(key, new)
        if old[what] != new[what]:
            where = "defined twice" if old["file"] == new["file"] else f"also defined in {old['file']}"
            self.errors.append(f"{new['file']}: {name} is {where} with different settings")

    def limits(self, quotas: Any) -> Iterator[tuple[str, dict[str, float]]]:
        """Each role and its quota. A file has quotas = {"www-data": Resources(cpu=4, ram=2*GB, disk=10*GB)}."""
        if not isinstance(quotas, dict):
            raise config.ConfigError('quotas must have the form {"ROLE": Resources(cpu=…, ram=…, disk=…)}')
        for name, resources in quotas.items():
            cluster, _slash, role = str(name).rpartition("/")
            if cluster not in ("", self.cluster) or (self.only and not within(role, self.only)):
                continue
            if not isinstance(resources, config.schema.Resources) or not resources.check().ok():
                raise config.ConfigError(f"quotas: the value for {name} must be Resources(cpu=…, ram=…, disk=…)")
            given = json.loads(resources.json_dumps())
            if given.get("gpu"):
                raise config.ConfigError(f"quotas: {name} sets gpu, but Aurora does not support GPU quotas")
            whole_mb = {"ramMb": given["ram"] // MB, "diskMb": given["disk"] // MB}
            yield role, {"numCpus": float(given["cpu"]), **whole_mb}

    def is_part(self, path: str) -> bool:
        """Return whether a file only serves others: it may need names that the file has that includes it."""
        return os.path.normpath(path) in self.included and not JOBS.search(read_text(path))

    def result(self) -> Plain:
        """What was read, as plain data."""
        alone = [error for path, error in self.unreadable.items() if not self.is_part(path)]
        if self.others and not self.ours:  # else all jobs of the cluster would be in no file
            alone.append(f"no jobs are defined for cluster {self.cluster}, only for {', '.join(sorted(self.others))}")
        idle = [path for path in self.without_jobs if os.path.normpath(path) not in self.included]
        notes = [f"{path} does not define a `jobs` list and is not included by any other file" for path in idle]
        found = {"jobs": self.jobs, "quotas": self.quotas, "errors": [*alone, *self.errors]}
        return {**found, "notes": notes, "others": self.others}


def late(*_signal: Any) -> None:
    raise TimeoutError(f"timed out after {PATIENCE} s while reading the file")


def included(start: str, path: str) -> str:
    """The path of a file that was included from another one."""
    return os.path.normpath(os.path.join(os.path.dirname(start), path))


def main() -> None:
    """Read {"cluster", "files", "bind", "only"} from standard input, and print what the files say."""
    answer = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)  # for whatever job files print
    asked = json.load(sys.stdin)
    registry.image = functools.cache(registry.image)  # many jobs may have the same one
    files = Files(asked["cluster"], [*asked["bind"].items()], asked["only"])
    for path in asked["files"]:
        files.read(path)
    with answer:
        json.dump(files.result(), answer)


if __name__ == "__main__":
    main()
