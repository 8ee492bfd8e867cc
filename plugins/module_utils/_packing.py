# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pack a small directory that travels inside a job. Everybody can read a job, so private files are left out.

The client has this file too, by a link. So the controller and the client make the same archive of the same files.
"""

from __future__ import annotations

import base64
import gzip
import io
import os
import tarfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ._git import find_repository, list_ignored, list_ignored_from, run_git
from ._secret_files import has_secret_name, holds_key, is_cluster_secret

KB = 2**10
MOST_PACKED = 90 * KB  # as Base64, this fits into one command line, which Linux limits to 128 KB
MOST_BYTES, MOST_FILES = 10 * KB * KB, 2000  # before compression
OTHER_FORM = 'Put an archive on a web server, and write Unpack("https://…", sha256="…")'
HIDDEN = "hidden"
CONTENT_FILE = ".content.aurora"  # the module aurora_job may write its job file among the files to pack
NEVER_MISSED = (".gitignore", ".gitattributes", ".gitmodules", CONTENT_FILE)  # left out without a warning
SEPARATOR = "\0"  # between a directory and its wanted hidden files, when a machine asks the controller for an archive


class PackingError(Exception):
    """The directory cannot travel inside a job. The message says why."""


@dataclass
class Packed:
    archive: str  # a .tar.gz in Base64
    left_out: list[str]  # what the user may not expect to be missing, each with its reason
    doubt: str = ""  # about files that the user may not expect to be packed

    def list_warnings(self, source: str) -> list[str]:
        warnings = []
        if self.left_out:
            has_hidden = any(entry.endswith(f"({HIDDEN})") for entry in self.left_out)
            remedy = '. To pack a hidden file, add hidden=["NAME"]' if has_hidden else ""
            warnings.append(f"Unpack({source!r}) leaves out {', '.join(self.left_out)}{remedy}")
        if self.doubt:
            warnings.append(self.doubt)
        return warnings


@dataclass
class Selection:
    """The part of a directory that may travel. All paths are real paths."""

    top: str
    is_secret: Callable[[str], bool]
    hidden: Sequence[str] = ()  # the hidden files and directories that the job asks for
    files: dict[str, bytes] = field(default_factory=dict)
    directories: set[str] = field(default_factory=set)
    links: dict[str, str] = field(default_factory=dict)
    ignored: set[str] = field(default_factory=set)
    left_out: list[str] = field(default_factory=list)
    size: int = 0

    def leave_out(self, path: str, reason: str) -> None:
        self.left_out.append(f"{os.path.relpath(path, self.top)!r} ({reason})")

    def is_unasked(self, path: str) -> bool:
        """Return whether a path is hidden, and the job does not name it."""
        relative = os.path.relpath(path, self.top)
        return os.path.basename(path).startswith(".") and not any(is_named(relative, name) for name in self.hidden)

    def ask_git(self, directory: str) -> None:
        """Learn what git ignores, if new rules begin in this directory."""
        repository = find_repository(directory)
        begins = directory in (self.top, repository) if repository else os.path.exists(f"{directory}/.gitignore")
        if not begins:
            return
        ignored = list_ignored(directory)
        if ignored is None:
            raise PackingError(f"cannot tell what git ignores in {directory}. Install git, or repair the repository")
        self.ignored |= ignored

    def add_file(self, path: str) -> None:
        self.size += os.path.getsize(path)
        if self.size > MOST_BYTES:
            raise PackingError(f"the files exceed the limit of {MOST_BYTES // KB // KB} MB at {path}. {OTHER_FORM}")
        content = Path(path).read_bytes()
        if holds_key(content):
            self.leave_out(path, "a secret")
        else:
            self.files[path] = content

    def add_entries(self, directory: str) -> list[str]:
        """Add what is directly in a directory, and return its subdirectories."""
        self.ask_git(directory)
        if self.ignored.intersection(list_way(directory)):
            return []
        below = []
        for name in sorted(os.listdir(directory)):
            path = os.path.join(directory, name)
            if name.lower() == ".git" or name == "__pycache__" or (name in NEVER_MISSED and self.is_unasked(path)):
                continue
            if path in self.ignored:
                if name.startswith("."):
                    self.leave_out(path, "git ignores it")
            elif has_secret_name(path) or is_cluster_secret(path) or self.is_secret(path):
                self.leave_out(path, "a secret")
            elif self.is_unasked(path):
                self.leave_out(path, HIDDEN)
            elif os.path.islink(path):
                self.links[path] = os.path.realpath(path)
            elif os.path.isdir(path):
                self.directories.add(path)
                below.append(path)
            elif os.path.isfile(path):
                self.add_file(path)
            if len(self.files) + len(self.directories) + len(self.links) > MOST_FILES:
                raise PackingError(f"the directory exceeds the limit of {MOST_FILES} files. {OTHER_FORM}")
        return below

    def drop_outward_links(self) -> None:
        inside = {place for path in self.files for place in list_way(path)} & {self.top, *self.files, *self.directories}
        for path, target in list(self.links.items()):
            if target not in inside:
                del self.links[path]
                self.leave_out(path, "a link to something that is not packed")

    def drop_empty_directories(self) -> None:
        """As git does, so that all checkouts of a commit give the same archive."""
        self.directories &= {place for path in (*self.files, *self.links) for place in list_way(path)}


def list_way(path: str) -> list[str]:
    return [path, *map(str, Path(path).parents)]


def is_named(relative: str, name: str) -> bool:
    """A plain name counts in each directory, and a path only from the top."""
    if "/" in name.rstrip("/"):
        return relative == os.path.normpath(name)
    return os.path.basename(relative) == name.rstrip("/")


def find_doubt(selection: Selection) -> str:
    """Return a warning of packed files that a .gitignore above them names. Only a repository proves that it is meant for them."""
    top = selection.top
    rules = [path for place in Path(top).parents if os.path.isfile(path := os.path.join(place, ".gitignore"))]
    if not rules or find_repository(top):
        return ""
    ignored, named = list_ignored_from(os.path.dirname(rules[-1]), top), " or ".join(rules)
    if ignored is None:
        return (
            f"Unpack cannot tell whether {named} names packed files of {top}, and everybody can read a job. Install git"
        )
    packed = [repr(os.path.relpath(path, top)) for path in sorted(ignored.intersection(selection.files))]
    if not packed:
        return ""
    return (
        f"Unpack packs files of {top} that {named} names, and everybody can read a job: {', '.join(packed)}. "
        f"To leave them out without a repository, name them in {top}/.gitignore"
    )


def select_files(
    directory: str, is_secret: Callable[[str], bool] = is_cluster_secret, hidden: Sequence[str] = ()
) -> Selection:
    """Read a directory. is_secret knows further places of secrets. Raises PackingError."""
    top = os.path.realpath(directory)
    if not os.path.isdir(top):
        raise PackingError(f"{top} is not a directory")
    if is_secret(top) or any(map(is_cluster_secret, list_way(top))) or ".git" in Path(top).parts:
        raise PackingError(f"{top} may hold secrets, and everybody can read a job")
    selection, left = Selection(top, is_secret, hidden), [top]
    try:
        while left:
            left += selection.add_entries(left.pop())
    except OSError as error:
        raise PackingError(f"cannot read {error.filename}: {error.strerror}") from None
    if not selection.files:
        reason = f"{top} has no files, apart from hidden files, secrets, and files that git ignores"
        raise PackingError(f"{reason}. Build outside the repository, or use an archive at a URL")
    selection.drop_outward_links()
    selection.drop_empty_directories()
    return selection


def pack_files(selection: Selection) -> Packed:
    """Return an archive without times and owners, so that unchanged files mean no update. Raises PackingError."""
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w", format=tarfile.GNU_FORMAT) as tar:
        for path in sorted([*selection.directories, *selection.files, *selection.links]):
            member, content = tarfile.TarInfo(os.path.relpath(path, selection.top)), selection.files.get(path, b"")
            member.size = len(content)
            member.mode = 0o755 if os.stat(path).st_mode & 0o100 else 0o644
            if path in selection.directories:
                member.type = tarfile.DIRTYPE
            elif path in selection.links:
                member.type = tarfile.SYMTYPE
                member.linkname = os.path.relpath(selection.links[path], os.path.dirname(path))
            tar.addfile(member, io.BytesIO(content))
    archive = gzip.compress(stream.getvalue(), mtime=0)
    if len(archive) > MOST_PACKED:
        size = len(archive) // KB + 1
        raise PackingError(
            f"the compressed files have {size} KB, and the limit is {MOST_PACKED // KB} KB. {OTHER_FORM}"
        )
    return Packed(base64.b64encode(archive).decode(), selection.left_out, find_doubt(selection))


def list_missing(archive: str, names: Sequence[str]) -> list[str]:
    """Return the names of hidden files that are not in an archive."""
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(archive))) as tar:
        paths = tar.getnames()
    return [name for name in names if not any(is_named(path, name) for path in paths)]


def extract_archives(run: Callable[..., object], archives: dict[str, str], top: str) -> None:
    """Write the controller's archives as directories, of which the client makes the same archives. run is a module's run_command."""
    for name, archive in archives.items():
        directory = os.path.join(top, name)
        os.makedirs(directory, exist_ok=True)
        run(["tar", "-xzf", "-"], cwd=directory, data=base64.b64decode(archive), binary_data=True, check_rc=True)
    if archives and find_repository(top):  # a repository in the user's home may ignore Ansible's directory
        run_git(top, "init")
