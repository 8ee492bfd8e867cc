# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Installs packages in few round trips: the shell does what needs no module, and tells first whether there is anything to do."""

from __future__ import annotations

import fnmatch
import io
import itertools
import json
import os
import re
import shlex
import tarfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from ansible import constants
from ansible.errors import AnsibleActionFail
from ansible.utils.hashing import checksum, checksum_s
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import RECORD
from ansible_collections.aurora.cluster.plugins.plugin_utils._crash_reports import Action
from ansible_collections.aurora.cluster.plugins.plugin_utils._output import progress

OPTIONS = {
    "packages": {"type": "list", "elements": "str", "required": True},
    "bring": {"type": "path"},
    "path": {"type": "path", "default": "/var/lib/aurora-cluster/packages"},
    "update": {"type": "bool", "default": False},
    "masked": {"type": "list", "elements": "str", "default": []},
    "fetch_only": {"type": "bool", "default": False},
    "deployed": {"type": "bool", "default": False},
    "replaces": {"type": "list", "elements": "str", "default": []},
}
# A package that is there, held or not.
PRESENT = ("ii", "hi")
DPKG_FAILS = re.compile(r"dpkg(-\w+)?: (error|unrecoverable fatal error)")
PROGRESS = re.compile(
    r"(Setting up|Unpacking|Preparing to|Selecting|Removing|Processing triggers|Errors were|Fetched|Get:|\(Reading) ?"
)
# What is wrong with the machine, whatever has the packages.
ON_THE_MACHINE = re.compile(
    r"\bdpkg(-\w+)?: |/dpkg\b|dpkg was interrupted|No space left|enough free space|Read-only file system|Could not get lock|Unable to (acquire|lock)"
)
# A file that dpkg does not let a package have, because another one has it.
SHARED_FILE = re.compile(
    r"archive (?:\S*/)?(?P<new>[^/_\s]+?)(?:_\S*)?\.deb\b.*?trying to overwrite '(?P<file>[^']+)', which is also in package (?P<old>[^\s:]+)"
)


def lacking(packages: list[str], shown: str) -> tuple[list[str], bool]:
    """Return those of the wanted packages that are not there, and whether the first of all is, in whatever version.

    `shown` has a line of name, state and version for each package that dpkg-query knows.
    """
    versions = {}
    for line in shown.splitlines():
        name, state, version = [*line.split(), "", ""][:3]
        if state in PRESENT:
            versions[name] = version
    wanted = [package.partition("=")[::2] for package in packages]
    missing = [
        (name, version)
        for name, version in wanted
        if name not in versions or not fnmatch.fnmatchcase(versions[name], version or "*")
    ]
    return [f"{name}={version}" if version else name for name, version in missing], wanted[0][0] in versions


def present(packages: list[str], shown: str) -> list[str]:
    """Return the packages that are installed; `shown` is as for lacking()."""
    there = {name for name, state, *_version in map(str.split, shown.splitlines()) if state in PRESENT}
    return [package for package in packages if package in there]


def sums(directory: str, kept: Path) -> dict[str, str]:
    """Return the SHA-1 of each package in a directory by its name, worked out once and not by each machine's process: `kept` is the run's directory."""
    files = sorted(Path(directory).glob("*.deb"))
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


def dpkg_words(output: str) -> list[str]:
    """Return what dpkg says of its failures, which stands between the lines of its progress, and what a package's script said before it."""
    found, left_over, before = [], [], []
    lines = output.splitlines()
    for number, line in enumerate(lines):
        if DPKG_FAILS.match(line):
            more = list(itertools.takewhile(lambda text: text.startswith(" "), lines[number + 1 :]))
            said = [text.strip() for text in [line, *more]]
            if any("script subprocess" in text for text in more):
                said = before[-3:] + said
            # What needs a package that failed fails after it.
            (left_over if "dependency problems" in " ".join(more) else found).extend(said)
        elif PROGRESS.match(line):
            before = []
        elif line.strip():
            before.append(line.strip())
    return found or left_over


def reason(answer: dict) -> str:
    """Return why a module failed. apt says on another channel than its errors which packages it would need, and what dpkg said."""
    output = str(answer.get("stdout") or "")
    if words := dpkg_words(f"{output}\n{answer.get('stderr') or ''}"):
        return " ".join(dict.fromkeys(words))
    said = [str(answer[key]).strip() for key in ("msg", "stderr") if answer.get(key)]
    if len(said) == 2 and said[1] in said[0]:
        said.pop()
    _before, _title, needed = output.partition("unmet dependencies:")
    return " ".join([*said, *needed.split()])


def remedy(why: str) -> str:
    """Return what helps on the machine: the command that takes away a package of the same files, or nothing in particular."""
    if shared := SHARED_FILE.search(why):
        return (
            f"The packages {shared['new']} and {shared['old']} both contain {shared['file']}, so they cannot be installed together. Run "
            f"`apt-get remove {shared['old']}` on the machine"
        )
    return "Fix the problem on the machine"


def failure(why: str) -> AnsibleActionFail:
    """Return an error that tells, by `elsewhere`, whether a package may be had from another source, and what helps if not."""
    return AnsibleActionFail(why, result={"elsewhere": not ON_THE_MACHINE.search(why), "remedy": remedy(why)})


class ActionModule(Action):
    def run(self, tmp=None, task_vars=None):
        result = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(OPTIONS)
        names = shlex.join([*(package.partition("=")[0] for package in given["packages"]), *given["replaces"]])
        shown = self._shell(
            f"dpkg-query --show --showformat='${{Package}} ${{db:Status-Abbrev}} ${{Version}}\\n' {names} 2>/dev/null || [ $? = 1 ]"
        )  # 1: there is one that dpkg has never heard of
        missing, runs = lacking(given["packages"], shown)
        result.update(changed=bool(missing), lacking=missing)
        if not missing:
            return result
        fetch = given["fetch_only"] and (runs or given["deployed"])
        if self._task.check_mode:
            result["msg"] = f"would {'fetch' if fetch else 'install'} {', '.join(missing)}"
            return result
        with progress(
            f"{task_vars['inventory_hostname']}: {'fetching' if fetch else 'installing'} {', '.join(missing)}"
        ):
            if given["bring"]:
                self._bring(given["bring"], given["path"], task_vars)
            if fetch:
                result["changed"] = self._fetch(given, task_vars)
            else:
                if replaced := present(given["replaces"], shown):
                    self._remove(replaced, given, task_vars)
                self._record([package.partition("=")[0] for package in missing], shown)
                self._install(given, task_vars)
        return result

    def _record(self, names: list[str], shown: str) -> None:
        """Record the packages that are about to be installed. A package that is there in another version keeps its owner."""
        if new := sorted({*names} - {*present(names, shown)}):
            self._shell(
                f"umask 022 && mkdir -p {RECORD}/packages && cd {RECORD}/packages && touch -- {shlex.join(new)}"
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
            raise failure(reason(answer))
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

    def _with_lists(self, given: dict, task_vars: dict, act: Callable[[], object]) -> object:
        """Act with the package lists that are there, or else with new ones.

        A machine without a network has no lists to read anew, and one fresh from an image has lists that are old or missing.
        """
        first = ""
        if not given["update"]:
            try:
                return act()
            except AnsibleActionFail as error:
                if not error.result["elsewhere"]:
                    raise
                first = f"{error.message} "
                if given["bring"]:
                    self._index(given["path"], task_vars)
        try:
            self._module("ansible.builtin.apt", {"update_cache": True, "lock_timeout": 120}, task_vars)
        except AnsibleActionFail as error:
            raise failure(f"{first}{error.message}") from None
        return act()

    def _apt_get(self, given: dict, task_vars: dict, *more: str) -> str:
        """Run apt-get install, for what the module apt cannot do, and return what it prints."""
        options = ("--yes", "--no-install-recommends", "--allow-downgrades", "--option=DPkg::Lock::Timeout=120")
        # Whatever the machine speaks, apt's words are looked into.
        command = ["env", "LC_ALL=C.UTF-8", "apt-get", "install", *more, *options, *given["packages"]]
        act = partial(self._module, "ansible.builtin.command", {"argv": command}, task_vars)
        return self._with_lists(given, task_vars, act)["stdout"]

    def _fetch(self, given: dict, task_vars: dict) -> bool:
        """Fetch without installing; return whether there was anything to fetch."""
        return "Need to get 0 B" not in self._apt_get(given, task_vars, "--download-only")

    def _remove(self, replaced: list[str], given: dict, task_vars: dict) -> None:
        """Remove packages that contain the same files, once their successors are on the machine and nothing else would have to go."""
        self._fetch(given, task_vars)
        simulated = self._apt_get(given, task_vars, "--simulate", *(f"{package}-" for package in replaced))
        if others := sorted(set(re.findall(r"^Remv (\S+)", simulated, re.MULTILINE)) - set(replaced)):
            raise AnsibleActionFail(
                f"{' and '.join(replaced)} must be removed, which would also remove {' and '.join(others)}",
                result={"elsewhere": False, "remedy": f"Remove {' and '.join(others)} first, or keep the old package"},
            )
        self._shell(f"dpkg --remove --force-depends {shlex.join(replaced)}")

    def _install(self, given: dict, task_vars: dict) -> None:
        wanted = {
            "name": given["packages"],
            "install_recommends": False,
            "allow_downgrade": True,
            "lock_timeout": 120,
            # A package must not start a daemon that is not configured yet, nor restart one outside its turn.
            "policy_rc_d": 101,
        }
        units = shlex.join(given["masked"])
        if units:
            # Mesos' packages enable units when they are configured, and fail if that fails.
            self._shell(f"systemctl unmask {units}")
        try:
            self._with_lists(given, task_vars, partial(self._module, "ansible.builtin.apt", wanted, task_vars))
        finally:
            if units:
                # 1: one of them never ran.
                self._shell(f"systemctl mask --now {units} && {{ systemctl reset-failed {units} || [ $? = 1 ]; }}")
