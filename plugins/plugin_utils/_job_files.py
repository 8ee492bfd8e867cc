# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Job files on the controller, and the archive in which they go to a machine.

The archive has each file at its real path, and links as links, so every relative path means the same on the machine.
"""

from __future__ import annotations

import contextlib
import io
import json
import os
import re
import stat
import tarfile

from ansible_collections.aurora.cluster.plugins.module_utils._text_file import decode

ENDS = (".aurora", ".mesos")  # the second was in use before 2014
INCLUDE = re.compile(r"""^[ \t]*include\(\s*(['"])([^\n\0]+?)\1\s*\)""", re.MULTILINE)
MB = 2**20
# Somebody may have named their home directory by mistake.
MOST_BYTES, MOST_FILES, MOST_LEVELS = 100 * MB, 100_000, 300
LARGEST = 10 * MB  # one job file, as in the client
MOST_LINKS = 40  # in one path, as in Linux
DIRECTORY, LINK, FILE, NAME_ONLY = "directory", "link", "file", "name only"


class NoJobFiles(ValueError):
    """The files cannot be used; the message says which and why."""


class Bundle:
    """The files that go to the machine."""

    def __init__(self) -> None:
        self.top = ""  # the directory that all job files are below
        self.jobs: dict[str, None] = {}
        self.json: list[str] = []  # JSON files in directories, which may hold jobs
        self.doubtful: list[str] = []  # broken links that are probably no job files
        self.entries: dict[str, str] = {"/": DIRECTORY}  # by real path
        self.size = 0
        self.version = 0  # rises with each addition
        self.searched: set[str] = set()

    def set_entry(self, path: str, kind: str) -> None:
        if self.entries.get(path) in (kind, FILE):
            return
        self.entries[path], self.version = kind, self.version + 1
        self.size += os.path.getsize(path) if kind == FILE else 0
        if self.size > MOST_BYTES or len(self.entries) > MOST_FILES:
            limit = f"{MOST_BYTES // MB} MB" if self.size > MOST_BYTES else f"{MOST_FILES} files"
            raise NoJobFiles(
                f"the job files and the files beside them exceed the limit of {limit} at {path}. "
                "Specify a directory that contains only job files and their includes"
            )

    def add(self, path: str) -> str | None:
        """Add a file or an empty directory, with all links on the way. Return its real path, or None if it does not exist."""
        place, left, links = "/", path.split("/")[::-1], 0
        while left:
            name = left.pop()
            if name in ("", ".", ".."):
                place = os.path.dirname(place) if name == ".." else place
                continue
            entry = os.path.join(place, name)
            try:
                kind = self.entries.get(entry) or find_kind(entry)
            except (FileNotFoundError, NotADirectoryError):
                return None
            if not kind:
                return None
            self.set_entry(entry, FILE if kind == NAME_ONLY else kind)
            if kind != LINK:
                place = entry
                continue
            target, links = os.readlink(entry), links + 1
            if links > MOST_LINKS:
                return None
            place = "/" if target.startswith("/") else place
            left += target.split("/")[::-1]
        return place

    def add_names(self, directory: str) -> list[str]:
        """Add the names in a directory, without the content of its files. Return the names."""
        if not (real := self.add(directory)) or self.entries[real] != DIRECTORY:
            return []
        names = sorted(os.listdir(real))
        for path in (os.path.join(real, name) for name in names):
            with contextlib.suppress(FileNotFoundError):
                if kind := find_kind(path):
                    self.set_entry(path, NAME_ONLY if kind == FILE else kind)
        return names

    def add_requested(self, used: list[str], listed: list[str]) -> bool:
        """Add the paths that job files have asked for on the machine. Return whether anything was missing."""
        before = self.version
        for path in used:
            if "\0" not in path and all(len(os.fsencode(name)) < 256 for name in path.split("/")):
                self.add(path)
        for path in listed:
            self.add_names(path)
        return self.version != before

    def add_job_file(self, path: str) -> None:
        """Add a job file, and the includes that it names literally. Other includes would cost another round."""
        if os.path.getsize(path) > LARGEST:
            raise NoJobFiles(f"{path} is larger than {LARGEST // MB} MB, the limit for one job file. Split the file")
        self.jobs[path], left = None, [path]
        while left:
            real = self.add(file := left.pop())
            if real and real not in self.searched and os.path.isfile(real) and os.path.getsize(real) <= LARGEST:
                self.searched.add(real)
                left += [os.path.join(os.path.dirname(file), name) for _quote, name in INCLUDE.findall(read_text(real))]

    def add_directory(self, source: str) -> None:
        """Add all files below a directory. Hidden ones, such as .git and editors' locks, are no job files."""
        seen, left, found = set(), [(source, 0)], False
        while left:
            place, level = left.pop()
            if (real := self.add(place)) in seen:
                continue
            seen.add(real)
            if level > MOST_LEVELS:
                raise NoJobFiles(f"{source} has more than {MOST_LEVELS} levels of directories, which is the limit")
            names, below = self.add_names(place), []
            if not names and is_submodule(place):
                raise NoJobFiles(
                    f"{place} is a git submodule that is not checked out. Run `git submodule update --init`"
                )
            for path in (os.path.join(place, name) for name in names if not name.startswith(".")):
                real = self.add(path)
                if real is None:
                    self.check_missing(path)
                elif self.entries[real] == DIRECTORY:
                    below.append((path, level + 1))
                elif path.lower().endswith(ENDS):
                    found = True
                    self.add_job_file(path)
                elif path.lower().endswith(".json"):
                    self.json.append(path)
            left += reversed(below)
        if not found:
            raise NoJobFiles(f"{source} contains no .aurora files")

    def check_missing(self, path: str) -> None:
        """Refuse an entry without content that may stand for job files. A name without an extension may be a directory's."""
        holds_jobs = path.lower().endswith((*ENDS, ".json"))
        if os.path.islink(path) and not os.path.exists(path):
            problem = f"{path} is a link to nothing ({os.readlink(path)}). Repair or delete the link"
            if holds_jobs or not re.search(r"\.[A-Za-z]\w*~?$", path):
                raise NoJobFiles(problem)
            self.doubtful.append(problem)
        elif holds_jobs:
            raise NoJobFiles(f"{path} is not a regular file")

    def pack(self, archive: str, more: dict) -> None:
        """Write the archive. Its first member is a manifest with the job files and with `more`."""
        try:
            caller = self.add(os.getcwd()) or ""
        except OSError:  # for example after sudo, in another user's home
            caller = ""
        lists = {"jobs": [*self.jobs], "json": [path for path in self.json if path not in self.jobs]}
        relative = {name: [os.path.relpath(path, self.top) for path in paths] for name, paths in lists.items()}
        manifest = json.dumps({**more, **relative, "top": self.top, "caller": caller}).encode()
        with tarfile.open(archive, "w", format=tarfile.GNU_FORMAT) as tar:
            member = tarfile.TarInfo("manifest.json")
            member.size = len(manifest)
            tar.addfile(member, io.BytesIO(manifest))
            for path, kind in sorted(self.entries.items()):
                add_member(tar, path, kind)


def find_kind(path: str) -> str | None:
    """Return what a path is, or None for a socket, a pipe or a device."""
    return {stat.S_IFDIR: DIRECTORY, stat.S_IFLNK: LINK, stat.S_IFREG: FILE}.get(stat.S_IFMT(os.lstat(path).st_mode))


def add_member(tar: tarfile.TarFile, path: str, kind: str) -> None:
    member = tarfile.TarInfo(f"root{path}")
    if kind == FILE:
        with open(path, "rb") as stream:
            info = os.fstat(stream.fileno())
            member.size, member.mtime = info.st_size, int(info.st_mtime)
            member.mode = 0o755 if info.st_mode & 0o100 else 0o644
            tar.addfile(member, stream)
        return
    if kind == LINK:
        target = os.readlink(path)
        member.type = tarfile.SYMTYPE
        member.linkname = "../" * (path.count("/") - 1) + f".{target}" if target.startswith("/") else target
    elif kind == DIRECTORY:
        member.type, member.mode = tarfile.DIRTYPE, 0o755
    else:
        member.mode = 0  # so that no program takes it for an empty file
    tar.addfile(member)


def read_text(path: str) -> str:
    with open(path, "rb") as stream:
        data = stream.read()
    try:
        return decode(data)
    except ValueError:  # in an encoding that it declares, which includes are found in all the same
        return data.decode("latin-1")


def is_submodule(directory: str) -> bool:
    place = real = os.path.realpath(directory)
    while place != "/":
        place = os.path.dirname(place)
        if os.path.isfile(modules := os.path.join(place, ".gitmodules")):
            return os.path.relpath(real, place) in re.findall(r"(?m)^\s*path\s*=\s*(.*?)\s*$", read_text(modules))
    return False


def collect(sources: list[str]) -> Bundle:
    """Return the job files of these directories and files. Raises NoJobFiles or OSError."""
    bundle, places = Bundle(), []
    for source in (os.path.abspath(os.path.expanduser(source)) for source in sources if source):
        if (real := bundle.add(source)) is None:
            if os.path.islink(source):
                raise NoJobFiles(f"{source} is a link to nothing ({os.readlink(source)}). Repair the link")
            raise NoJobFiles(
                f"{source} {'is not a regular file' if os.path.exists(source) else 'not found on the controller'}"
            )
        if bundle.entries[real] == DIRECTORY:
            bundle.add_directory(source)
            places.append(source)
        else:
            bundle.add_job_file(source)
            places.append(os.path.dirname(source))
    if not places:
        raise NoJobFiles("no job files specified")
    bundle.top = os.path.commonpath(places)
    return bundle
