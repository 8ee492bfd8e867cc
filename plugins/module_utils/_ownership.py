# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell what the collection installed on this machine. Nothing else may be overwritten or removed.

The record is a directory. packages/NAME is a file for each package that the collection installed. components/NAME lists the files of a
component, and stays while the component's data stays. installing-PID is the log of an installation that has not ended.
Releases up to 0.4 kept no record, so their work is recognized by its content.
"""

from __future__ import annotations

import contextlib
import glob
import hashlib
import json
import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from ansible_collections.aurora.cluster.plugins.module_utils._apt.status import ABSENT, REMOVED, parse_status
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._durable import write_file

RECORD = "/var/lib/aurora-cluster-installed"
UNITS = "/etc/systemd/system"
# A unit in UNITS hides a unit of the same name in these directories.
HIDDEN_UNITS = ("/usr/local/lib/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
RUNNING_UNITS = "/run/systemd/units"
DPKG_STATUS = "/var/lib/dpkg/status"
HEADER = re.compile(r"# Written by Ansible(?: for (?P<unit>\S+))?; a change by hand is undone by the next run")
HAD_SETTINGS = "had settings"
ARCHIVE_MARK = ".aurora-cluster-archive"
# Release 0.4 recorded only this package, in this file.
NODE_EXPORTER, NODE_EXPORTER_MARK = "prometheus-node-exporter", "/var/lib/aurora-cluster-node-exporter"
PURGED_DATA = dict(card.purged_data for card in COMPONENTS.values())
CLIENT_KEYS = {"name", "zk", "zk_port", "scheduler_zk_path", "auth_mechanism", "slave_root", "slave_run_directory"}

_LIST = {"type": "list", "elements": "str", "default": []}
# The module option that has the arguments of Ownership.
CLAIM = {
    "type": "dict",
    "options": {
        "component": {"type": "str", "required": True},
        **dict.fromkeys(("files", "replaces", "links", "archives", "packages"), _LIST),
    },
}


def read_text(path: str, size: int = -1) -> str:
    """Return the content of a regular file, or "" if it cannot be read."""
    if not os.path.isfile(path):
        return ""
    try:
        with open(path, encoding="utf-8", errors="surrogateescape") as stream:
            return stream.read(size)
    except OSError:
        return ""


def read_installed_packages(with_removed: bool = False) -> dict[str, dict[str, str]]:
    """Return package -> configuration file -> the MD5 that the file has in the package. with_removed: include packages that were not purged."""
    known = parse_status(read_text(DPKG_STATUS))
    return {
        name: package.configuration
        for name, package in known.items()
        if package.has_files or (with_removed and package.state == REMOVED)
    }


def find_edited(files: dict[str, str]) -> list[str]:
    """Return the configuration files that differ from their package. files: path -> MD5."""
    found = []
    for path, packaged in files.items():
        with contextlib.suppress(OSError), open(path, "rb") as stream:
            if hashlib.md5(stream.read(), usedforsecurity=False).hexdigest() != packaged:
                found.append(path)
    return found


def find_unrecorded_packages() -> dict[str, str]:
    """Return name -> line of the record. dpkg has unpacked these packages in a run that was killed or has not ended."""
    found = {}
    for path in glob.glob(f"{RECORD}/installing-*"):
        text = read_text(path)
        states = dict(re.findall(r"^status: ([^\s:]+)(?::\S+)?: ([a-z-]+)$", text, re.MULTILINE))
        for name, line in re.findall(r"^wanted: (\S+) ?(.*)$", text, re.MULTILINE):
            if states.get(name, ABSENT) not in (ABSENT, REMOVED):
                found[name] = line
    return found


def list_recorded_packages() -> list[str]:
    names = [os.path.basename(path) for path in glob.glob(f"{RECORD}/packages/*")]
    names += find_unrecorded_packages()
    return sorted({*names, *([NODE_EXPORTER] if os.path.exists(NODE_EXPORTER_MARK) else [])})


def find_our_packages() -> list[str]:
    """Return the installed packages that the collection installed."""
    recorded = list_recorded_packages()
    return sorted({*recorded} & {*read_installed_packages()}) if recorded else []


def write_record(name: str, lines: Iterable[str] = ()) -> None:
    """Replace one file of the record as a whole."""
    path, text = f"{RECORD}/{name}", "".join(f"{line}\n" for line in lines)
    if os.path.exists(path) and read_text(path) == text:
        return
    os.makedirs(os.path.dirname(path), exist_ok=True)
    write_file(path, text, 0o644)


def record_package(name: str, line: str = "") -> None:
    write_record(f"packages/{name}", [line] if line else [])


@contextlib.contextmanager
def record_installation(names: Iterable[str]) -> Iterator[str]:
    """Record the packages that the block installs, also if it fails. A package that is there in another version keeps its owner.

    Yields the path of a log for dpkg. If the run is killed, the log separates our packages from packages that the user installs later.
    """
    forget_removed_packages()
    left_behind, log = read_installed_packages(with_removed=True), f"installing-{os.getpid()}"
    new = {name: HAD_SETTINGS if name in left_behind else "" for name in {*names} - {*read_installed_packages()}}
    write_record(log, [f"wanted: {name} {line}" for name, line in new.items()])
    try:
        yield f"{RECORD}/{log}"
    finally:
        for name in new.keys() & read_installed_packages().keys():
            record_package(name, new[name])
        os.unlink(f"{RECORD}/{log}")


def had_settings(name: str) -> bool:
    """Return whether the configuration and data of a package are older than its installation, so that they may be the user's."""
    return HAD_SETTINGS in read_text(f"{RECORD}/packages/{name}") + find_unrecorded_packages().get(name, "")


def has_other_data(name: str) -> bool:
    """Return whether purging a package would delete data. Ask after the cluster's own data was deleted."""
    return name in PURGED_DATA and bool(glob.glob(f"{PURGED_DATA[name]}/*"))


def forget_removed_packages() -> None:
    """Drop the packages that are not installed from the record, because the user may install them later."""
    for name, line in find_unrecorded_packages().items():
        record_package(name, line)
    for log in glob.glob(f"{RECORD}/installing-*"):
        if not os.path.exists(f"/proc/{log.rpartition('-')[2]}"):  # its run was killed
            os.unlink(log)
    for name in {*list_recorded_packages()} - {*find_our_packages()}:
        for path in (f"{RECORD}/packages/{name}", *([NODE_EXPORTER_MARK] if name == NODE_EXPORTER else [])):
            with contextlib.suppress(FileNotFoundError):
                os.unlink(path)


def is_mask(path: str) -> bool:
    return os.path.realpath(path) == "/dev/null"


def has_our_name(path: str) -> bool:
    """Return whether a path is named after the collection, or is in one of the collection's directories."""
    own_directory = re.match(r"/(etc|run|var/cache|var/lib)/aurora-cluster(-installed)?/", os.path.normpath(path))
    return bool(own_directory) or "aurora-cluster" in os.path.basename(os.path.normpath(path))


def has_our_header(path: str) -> bool:
    return bool(HEADER.match(read_text(path, 200)))


def is_our_client_file(path: str) -> bool:
    """Return whether a file is a clusters.json exactly as the role devtools formats it. JSON has no place for a header."""
    text = read_text(path, 2**16)
    try:
        [cluster] = json.loads(text)
    except (ValueError, TypeError):
        return False
    same_format = text.strip() == json.dumps([cluster], indent=4, sort_keys=True)
    return same_format and isinstance(cluster, dict) and cluster.keys() >= CLIENT_KEYS


def is_our_archive(path: str) -> bool:
    """Return whether a path is an archive that the collection unpacked, or the link to such an archive."""
    if os.path.exists(os.path.join(path, ARCHIVE_MARK)):
        return True
    target = os.readlink(path) if os.path.islink(path) else ""
    return bool(re.fullmatch(rf"{re.escape(path)}-[0-9a-f]{{12}}", target))


def is_our_unit(path: str) -> bool:
    """Return whether the collection wrote a unit file, for any component."""
    if is_mask(path):
        return False
    records = (read_text(record).splitlines() for record in glob.glob(f"{RECORD}/components/*"))
    return has_our_header(path) or any(path in recorded for recorded in records)


def is_packaged(run: Callable, path: str) -> bool:
    """Return whether a file, or the target of a link, is as a package installed it."""
    real = os.path.realpath(path)
    for files in read_installed_packages(with_removed=True).values():
        if real in files:
            return not find_edited({real: files[real]})
    # dpkg knows a file in /usr/lib by either of its names.
    names = dict.fromkeys([real, re.sub("^/usr/lib/", "/lib/", real)])
    return any(run(["dpkg-query", "--search", name])[0] == 0 for name in names)


def explain_conflict(path: str) -> str:
    first = "Stop and disable the unit, and move" if path.endswith(".service") else "Move"
    return f"{path} already exists and was not created by this collection. {first} it aside."


class Ownership:
    """What belongs to the collection, of the paths and packages that one component uses.

    files: the files and units of the component. replaces: the files that the inventory allows to be overwritten, and files of the daemon's state.
    links: links to programs in the archives. archives: the paths of unpacked archives. packages: the packages that go with the component.
    """

    def __init__(
        self,
        component: str,
        files: Sequence[str] = (),
        replaces: Sequence[str] = (),
        links: Sequence[str] = (),
        archives: Sequence[str] = (),
        packages: Sequence[str] = (),
    ) -> None:
        self.component, self.files, self.replaces = component, files, replaces
        self.links, self.archives, self.packages = links, archives, packages
        record = f"{RECORD}/components/{component}"
        self.recorded = read_text(record).splitlines()
        self.by_earlier_release = not os.path.exists(record) and any(
            has_our_header(path) or is_our_client_file(path) for path in files
        )
        self.deployed = os.path.exists(record) or self.by_earlier_release
        if self.by_earlier_release:
            self.recorded = self._find_earlier_files()

    def _find_earlier_files(self) -> list[str]:
        """Return the files of an earlier release. A unit needs its own proof, because the user may have one with the name of an optional unit."""
        headers = filter(None, (HEADER.match(read_text(path, 200)) for path in self.files))
        units = [f"{UNITS}/{header['unit']}" for header in headers if header["unit"]]
        return [path for path in self.files if os.path.dirname(path) != UNITS or path in units]

    def _find_earlier_packages(self) -> list[str]:
        """Return the packages of an earlier release. A package is the user's if its own service is in use, or if its configuration was edited."""
        installed, found = read_installed_packages(), []
        for name in self.packages:
            if name not in installed or name == NODE_EXPORTER:
                continue
            unit = f"{name}.service"
            starts = glob.glob(f"{UNITS}/*.wants/{unit}") or os.path.lexists(f"{RUNNING_UNITS}/invocation:{unit}")
            in_use = starts and not self.owns(f"{UNITS}/{unit}")
            if not in_use and {*find_edited(installed[name])} <= {*self.files}:
                found.append(name)
        return found

    def owns(self, path: str) -> bool:
        """Return whether a path exists and belongs to the collection."""
        if not os.path.lexists(path) or is_mask(path):
            return False
        if path in self.archives:
            return is_our_archive(path)
        if path in self.links:
            target = os.readlink(path) if os.path.islink(path) else ""
            # The programs are in bin/ of an archive, and an earlier run may have removed or renamed that archive.
            archive = os.path.dirname(os.path.dirname(target))
            return bool(target) and (is_our_archive(archive) or archive in self.archives)
        return path in self.recorded or has_our_name(path) or has_our_header(path)

    def find_packages(self) -> list[str]:
        """Return the installed packages that the collection installed, for any component."""
        return sorted({*find_our_packages(), *(self._find_earlier_packages() if self.by_earlier_release else [])})

    def find_theirs(self) -> list[str]:
        """Return the paths of the component that exist and do not belong to the collection."""
        paths = dict.fromkeys([*self.files, *self.links, *self.archives])
        return [path for path in paths if os.path.lexists(path) and not is_mask(path) and not self.owns(path)]

    def find_conflicts(self, run: Callable, changing: Iterable[str]) -> list[str]:
        """Return the user's files that would be overwritten or hidden. changing: the paths that would get new content or a mask."""
        found = []
        for path in dict.fromkeys([*changing, *self.links, *self.archives]):
            if path in self.replaces or is_mask(path) or self.owns(path):
                continue
            places = [path]
            if os.path.dirname(path) == UNITS:
                places += [f"{directory}/{os.path.basename(path)}" for directory in HIDDEN_UNITS]
            place = next(filter(os.path.lexists, places), "")
            if place and (path in self.archives or not is_packaged(run, place)):
                found.append(place)
        return found

    def describe(self, run: Callable, changing: Iterable[str]) -> dict[str, object]:
        """Return the fact `ownership` of component_facts."""
        ours, installed = self.find_packages(), read_installed_packages()
        paths = dict.fromkeys([*self.recorded, *self.files, *self.links])
        return {
            "deployed": self.deployed,
            "files": [path for path in paths if self.owns(path)],
            "archives": [path for path in self.archives if self.owns(path)],
            "packages": [name for name in self.packages if name in ours],
            "their_files": self.find_theirs(),
            "their_packages": [name for name in self.packages if name in installed and name not in ours],
            "conflicts": self.find_conflicts(run, changing),
        }

    def save(self, writing: Iterable[str] = ()) -> None:
        """Record the files that are still there, and the files that are about to be written."""
        if self.by_earlier_release:
            for name in self._find_earlier_packages():
                record_package(name)
        self.recorded = sorted({*filter(self.owns, [*self.recorded, *self.files]), *writing})
        write_record(f"components/{self.component}", self.recorded)
        self.by_earlier_release, self.deployed = False, True
