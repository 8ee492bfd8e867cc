# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Installs packages in few round trips: the shell does what needs no module, and tells first whether there is anything to do."""

from __future__ import annotations

import fnmatch
import io
import json
import os
import re
import shlex
import tarfile
from pathlib import Path

from ansible import constants
from ansible.errors import AnsibleActionFail
from ansible.utils.hashing import checksum, checksum_s
from ansible_collections.aurora.cluster.plugins.module_utils._apt.status import QUERY, list_versions
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._debs import OPTIONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import progress

LAST_STEPS = ("user", "former_archive")  # the options for what follows an installation
# What apt and dpkg say if the machine is at fault, whatever has the packages. For its own refusals, the module returns `remedy`.
ON_THE_MACHINE = re.compile(
    r"\bdpkg(-\w+)?: |/dpkg\b|dpkg was interrupted|No space left|enough free space|Read-only file system|Could not get lock|Unable to (acquire|lock)"
    r"|Held packages were changed"
)
# A file that dpkg does not let a package have, because another one has it.
SHARED_FILE = re.compile(
    r"archive (?:\S*/)?(?P<new>[^/_\s]+?)(?:_\S*)?\.deb\b.*?trying to overwrite '(?P<file>[^']+)', which is also in package (?P<old>[^\s:]+)"
)


def lacking(packages: list[str], shown: str) -> tuple[list[str], bool]:
    """Return those of the wanted packages that are not there, and whether the first of all is, in whatever version.

    `shown` is the output of QUERY.
    """
    versions = list_versions(shown)
    wanted = [package.partition("=")[::2] for package in packages]
    missing = [
        (name, version)
        for name, version in wanted
        if name not in versions or not fnmatch.fnmatchcase(versions[name], version or "*")
    ]
    return [f"{name}={version}" if version else name for name, version in missing], wanted[0][0] in versions


def select_damaged(packages: list[str], task_vars: dict) -> list[str]:
    """Return the names of the packages whose missing programs the plan has shown."""
    damaged = set()
    for component in COMPONENTS:
        seen = find_look(task_vars, component)
        damaged |= {
            name for name, paths in seen.get("damaged_packages", {}).items() if paths[0] in seen["missing_programs"]
        }
    return sorted(damaged.intersection(package.partition("=")[0] for package in packages))


def sums(directory: str, kept: Path) -> dict[str, str]:
    """Return the SHA-1 of each package in a directory by its name, worked out once and not by each machine's process: `kept` is the run's directory."""
    files = sorted(Path(directory).glob("*.[Dd][Ee][Bb]"))
    known = str([(str(file), file.stat().st_size, file.stat().st_mtime_ns) for file in files])
    place = kept / f"packages-{checksum_s(known)}.json"
    if not place.exists():
        write(place, json.dumps({file.name: checksum(str(file)) for file in files}).encode())
    return json.loads(place.read_text())


def write(place: Path, content: bytes) -> None:
    """Write a file that others, which may write the same, see whole or not at all."""
    own = place.with_suffix(f".{os.getpid()}")
    own.write_bytes(content)
    own.replace(place)


def archive(directory: str, there: str, kept: Path) -> Path | None:
    """Return a tarball of the directory's packages that a machine lacks, for root and everybody to read; none where it has all.

    `there` is what sha1sum says of the machine's. The tarball lies in `kept`, for further machines that lack the same.
    """
    had = {tuple(line.split("  ", 1)) for line in there.splitlines()}
    missing = {name: found for name, found in sums(directory, kept).items() if (found, name) not in had}
    place = kept / f"packages-{checksum_s(str(missing))}.tar"
    if missing and not place.exists():
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as tar:
            for name in missing:
                file = Path(directory, name)
                member = tarfile.TarInfo(name)
                member.size, member.mtime, member.mode = file.stat().st_size, int(file.stat().st_mtime), 0o644
                with file.open("rb") as stream:
                    tar.addfile(member, stream)
        write(place, packed.getvalue())
    return place if missing else None


def remedy(why: str) -> str:
    """Return what helps on the machine: the command that takes away a package of the same files, or nothing in particular."""
    if shared := SHARED_FILE.search(why):
        return (
            f"The packages {shared['new']} and {shared['old']} both contain {shared['file']}, so they cannot be installed together. Run "
            f"`apt-get remove {shared['old']}` on the machine"
        )
    return "Fix the problem on the machine"


def failure(answer: dict) -> AnsibleActionFail:
    """Return the error for a module's answer. `elsewhere` is whether another source may have the package, and `remedy` is what helps otherwise."""
    why = str(answer.get("msg"))
    elsewhere = "remedy" not in answer and not ON_THE_MACHINE.search(why)
    result = {"elsewhere": elsewhere, "remedy": answer.get("remedy") or remedy(why), "stale": "stale" in answer}
    return AnsibleActionFail(why, result=result)


class ActionModule(Action):
    def run(self, tmp=None, task_vars=None):
        result = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(OPTIONS)
        if not given["packages"]:
            if (given["update"] or given["source"]) and not self._task.check_mode:
                arguments = {name: given[name] for name in ("packages", "update", "source")}
                self._module("aurora.cluster.deb_packages", arguments, task_vars)
            return {**result, "changed": self._finish(given, task_vars) or given["update"], "lacking": []}
        names = shlex.join(package.partition("=")[0] for package in given["packages"])
        # Status 1 means that dpkg does not know a package.
        shown = self._shell(f"{shlex.join(QUERY)} {names} 2>/dev/null || [ $? = 1 ]")
        missing, runs = lacking(given["packages"], shown)
        damaged = select_damaged([package for package in given["packages"] if package not in missing], task_vars)
        result.update(changed=bool(missing or damaged), lacking=missing)
        if not result["changed"]:
            return {**result, "changed": self._finish(given, task_vars)}
        fetch = bool(missing) and given["fetch_only"] and (runs or given["deployed"])
        named = ", ".join(missing + damaged)
        if self._task.check_mode:
            result["msg"] = f"would {'fetch' if fetch else 'install'} {named}"
            return result
        work = {**given, "packages": given["packages"] if missing else [], "fetch_only": fetch, "repair": damaged}
        with progress(f"{task_vars['inventory_hostname']}: {'fetching' if fetch else 'installing'} {named}"):
            if given["bring"]:
                self._bring(given["bring"], given["path"], task_vars)
            result["changed"] = self._with_lists(work, task_vars)["changed"]
        return result

    def _finish(self, given: dict, task_vars: dict) -> bool:
        """Run only the steps that follow an installation, and return whether they have changed anything."""
        steps = {name: given[name] for name in LAST_STEPS if given[name]}
        return (
            bool(steps) and self._module("aurora.cluster.deb_packages", {"packages": [], **steps}, task_vars)["changed"]
        )

    def _shell(self, line: str) -> str:
        """Run a line of shell, which takes the machine no Python, and return what it says; its errors too where there is a terminal."""
        answer = self._low_level_execute_command(line)
        if answer["rc"]:
            raise AnsibleActionFail(
                f"{line}: {(answer['stderr'] or answer['stdout']).strip()}", result={"elsewhere": False}
            )
        return answer["stdout"]

    def _module(self, name: str, arguments: dict, task_vars: dict) -> dict:
        answer = self._execute_module(module_name=name, module_args=arguments, task_vars=task_vars)
        if answer.get("failed"):
            raise failure(answer)
        return answer

    def _bring(self, directory: str, path: str, task_vars: dict) -> None:
        place = shlex.quote(path)
        # Without an index, the packages are those of a run that was cut off.
        there = self._shell(
            f"umask 022 && mkdir -p {place} && cd {place} && if [ -e Packages ]; then sha1sum *.deb 2>/dev/null || true; fi"
        )
        missing = archive(directory, there, Path(constants.DEFAULT_LOCAL_TMP))
        if missing:
            tarball = self._connection._shell.join_path(self._make_tmp_path(), "packages.tar")
            self._transfer_file(str(missing), tarball)
            self._shell(f"cd {place} && rm -f Packages && tar --extract --no-same-owner --file={shlex.quote(tarball)}")
            self._index(path, task_vars)

    def _index(self, path: str, task_vars: dict) -> None:
        source = "/etc/apt/sources.list.d/aurora-cluster.list"
        self._module("aurora.cluster.deb_index", {"path": path, "source": source}, task_vars)

    def _with_lists(self, given: dict, task_vars: dict) -> dict:
        """Run the module with the machine's package lists, or else with new lists.

        A machine without a network cannot update its lists, and a machine fresh from an image has old lists or none.
        """
        arguments = {name: given[name] for name in ("packages", "masked", "replaces", "fetch_only", "repair", "record")}
        arguments |= {name: given[name] for name in LAST_STEPS if given.get(name)}
        if not given["update"]:
            try:
                return self._module("aurora.cluster.deb_packages", arguments, task_vars)
            except AnsibleActionFail as error:
                if not error.result["elsewhere"]:
                    raise
                if given["bring"]:
                    self._index(given["path"], task_vars)
        try:
            return self._module("aurora.cluster.deb_packages", {**arguments, "update": True}, task_vars)
        except AnsibleActionFail as error:
            if not error.result["stale"]:
                raise
            unread = error.message
        # One dead source fails the update, but the other sources may have the packages.
        try:
            answer = self._module("aurora.cluster.deb_packages", arguments, task_vars)
        except AnsibleActionFail as error:
            if not error.result["elsewhere"]:
                raise
            raise failure({"msg": f"{error.message} {unread}"}) from None
        self._display.warning(f"{task_vars['inventory_hostname']}: apt used its other sources, because {unread}")
        return answer
