# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replacing a small configuration file that other programs read and write at any moment."""

from __future__ import annotations

import contextlib
import errno
import fcntl
import itertools
import os
import shlex
import shutil
import signal
import socket
import stat
import tempfile
import time
from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, BinaryIO

from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_directory
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError, is_loopback
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import LEFT_OVER
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.seen import read

if TYPE_CHECKING:  # boot.py runs without Ansible
    from ansible.module_utils.basic import AnsibleModule

LOCK_SECONDS = 60
# How long a file that others change at every moment is tried.
PATIENCE_SECONDS = 30
# How long to wait for programs that have the file open.
LEASE_SECONDS = 1


class ChangedError(HostsError):
    """The file no longer holds what it is to be changed from."""

    def __init__(self, path: str) -> None:
        super().__init__(f"other programs keep modifying {path}. Their changes have been preserved; try again")


def has_address(address: str) -> bool:
    """Whether a canonical address is one of this machine's. Nothing is sent."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.bind((address, 0))
            # Where every address can be bound (net.ipv4.ip_nonlocal_bind), only an own one leads anywhere.
            probe.connect(probe.getsockname())
            return True
    except OSError:
        return False


def is_among(
    entries: list[tuple[str, tuple[str, ...]]], hostname: str = "", has: Callable[[str], bool] = has_address
) -> bool:
    """Whether this machine is among the entries, by its host name or by an address that others reach it at; or another one, of which both are told."""
    host = (hostname or os.uname().nodename).lower().partition(".")[0]
    return any(name.lower().partition(".")[0] == host for _address, names in entries for name in names) or any(
        has(address) for address, _names in entries if not is_loopback(address)
    )


def resolve(path: str) -> str:
    """Return the absolute path, behind symbolic links, of the regular file to edit, or raise HostsError."""
    if not path or "\0" in path:
        raise HostsError(f"path: {path!r} is not a valid path. Omit the option to use /etc/hosts")
    target = os.path.realpath(path)
    if os.path.islink(path) and not os.path.exists(target):
        raise HostsError(f"{path} is a broken symbolic link to {os.readlink(path)}")
    if os.path.exists(target) and not stat.S_ISREG(os.stat(target).st_mode):
        raise HostsError(f"{path} is not a regular file")
    return target


def check_content(module: AnsibleModule, command: str, content: bytes) -> None:
    """Raise HostsError where the command of the option validate does not approve of a new content."""
    if "%s" not in command:
        raise HostsError(f"validate must contain %s, the placeholder for the file to check: {command}")
    try:
        words = shlex.split(command)
    except ValueError as exc:
        raise HostsError(f"validate: {command}: {exc}") from None
    with tempfile.NamedTemporaryFile(dir=module.tmpdir) as file:
        file.write(content)
        file.flush()
        code, out, err = module.run_command([word.replace("%s", file.name) for word in words])
    if code != 0:
        raise HostsError(f"validate failed with exit status {code}: {(err or out).strip()}")


def check_writable(path: str, backup: bool) -> None:
    """Raise an error where the file at path could not be written, created or copied, and touch nothing."""
    exists = os.path.exists(path)
    if exists:
        os.close(os.open(path, os.O_RDWR))
    if (backup or not exists) and not os.access(os.path.dirname(path), os.W_OK):
        raise HostsError(
            f"cannot {'back up' if exists else 'create'} {path}: the parent directory is missing, read-only, or writable "
            "only by root (set become: true)"
        )


def update(
    module: AnsibleModule | None, path: str, make_plan: Callable[[bytes], Any], backup: bool = False, once: bool = False
) -> tuple[bytes, Any, str | None]:
    """Give the file at path the content of make_plan(what it holds); return (what it held, the plan, the copy of it).

    The lock keeps out other runs of ours. Where a program that knows nothing of it changes the file meanwhile, it is
    read and planned anew, until PATIENCE_SECONDS are over. A plan that adds to the file whatever that holds is to be
    carried out once.
    """
    if not os.path.exists(path):
        os.umask(0o022)
        os.close(os.open(path, os.O_CREAT, 0o644))
        if module:
            module.set_context_if_different(path, module.selinux_default_context(path), False)
    copy = f"{path}.{os.getpid()}.{time.strftime('%Y-%m-%d@%H:%M:%S~')}" if backup else None
    deadline = time.monotonic() + PATIENCE_SECONDS
    with locked(path) as lock:
        for tries in itertools.count():
            old = read(path)
            plan = make_plan(old)
            if plan.content == old:
                return old, plan, None
            try:
                if copy:
                    with open(os.open(copy, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as stream:
                        stream.write(old)
                        stream.flush()
                        os.fsync(stream)
                    _make_like(copy, path)
                late = _replace(path, lock, old, plan.content, sync_first=not tries)
                break
            except BaseException as exc:
                changed = isinstance(exc, (ChangedError, FileNotFoundError))
                # Where an error left a file that is not the old one, the copy is all there is of that.
                if copy and os.path.exists(copy) and (changed or read(path) == old):
                    os.unlink(copy)
                if not changed or time.monotonic() > deadline:
                    raise
            time.sleep(0.001)
    if late not in (old, b""):
        # A program that had the old file open has written into it since: the same happens to the new one.
        added = late[len(old) :] if late.startswith(old) else None
        update(module, path, lambda now: SimpleNamespace(content=late if added is None else now + added), once=True)
        if not once:
            update(module, path, make_plan)
    return old, plan, copy


@contextlib.contextmanager
def locked(path: str) -> Iterator[tuple[int, str]]:
    """Hold the lock for the file at path, or raise HostsError when others hold it for too long.

    The lock is the new file to be, beside the old one, which no other user can open. It is gone afterwards, and whoever
    waited for it sees that and starts again. Where nothing can be created beside the file, no rename can happen either,
    and a lock on the directory will do. Yields (a descriptor of what is locked, its path).
    """
    directory, name = os.path.split(path)
    new = os.path.join(directory, f".{name}.aurora-cluster.new")
    deadline = time.monotonic() + LOCK_SECONDS
    while time.monotonic() < deadline:
        try:
            lock, fd = new, os.open(new, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
        except OSError as exc:
            if exc.errno not in (errno.EACCES, errno.EPERM, errno.EROFS):
                raise
            lock, fd = directory, os.open(directory, os.O_RDONLY)
        try:
            if _lock(fd, lock):
                try:
                    yield fd, lock
                finally:
                    if lock == new and _lock(fd, new):
                        os.unlink(new)
                return
        finally:
            os.close(fd)
        time.sleep(0.02)
    raise HostsError(
        f"timed out after {LOCK_SECONDS} s waiting for another run to unlock {lock}; to find the process, run: fuser -v {lock}"
    )


def _lock(fd: int, path: str) -> bool:
    """Whether the open file is locked by this run now, and still the one at path."""
    try:
        fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
        return os.path.samestat(os.fstat(fd), os.stat(path, follow_symlinks=False))
    except (BlockingIOError, FileNotFoundError):
        return False


def _replace(path: str, lock: tuple[int, str], old: bytes, content: bytes, sync_first: bool) -> bytes:
    """Make content the bytes of the file at path, by renaming the locked new file or else in place.

    Returns what the old file holds once no other program can write to it any more. Raises ChangedError where the file no
    longer holds old, and leaves it alone then. Most of the time goes into syncing the new file. A second try may leave
    that for later, since what the first has synced is overwritten and not cut first: a crash of the machine leaves one
    or the other.
    """
    fd, new = lock
    renames = not os.path.isdir(new)
    if renames:
        _overwrite(fd, content)
        try:
            _make_like(new, path)
        except PermissionError:
            # Who may write the file need not be able to give another one its owner.
            renames = False
    if renames:
        if sync_first:
            os.fsync(fd)
        with open(path, "rb") as replaced:
            if replaced.read() != old:
                raise ChangedError(path)
            try:
                os.rename(new, path)
                os.fsync(fd)
                sync_directory(os.path.dirname(path))
                _take_lease(replaced, "F_RDLCK")
                replaced.seek(0)
                return replaced.read()
            except OSError as exc:
                if exc.errno not in (errno.EBUSY, errno.EXDEV):
                    raise
    write_in_place(path, old, content)
    return old


def write_in_place(path: str, old: bytes, content: bytes) -> None:
    """Overwrite the file at path, which holds old; an error puts the old bytes back.

    It is never truncated first: a shorter content is written with LEFT_OVER behind it, and then the file is cut. A kill
    between system calls leaves the old lines or the new ones, with LEFT_OVER perhaps; in the midst of the write it may
    leave a mixture of both.
    """
    with open(path, "r+b") as stream:
        _take_lease(stream, "F_WRLCK")
        if stream.read() != old:
            raise ChangedError(path)
        below = b"\n" if content and not content.endswith(b"\n") else b""
        below += LEFT_OVER * -((len(content) - len(old)) // len(LEFT_OVER))
        try:
            _overwrite(stream.fileno(), content, below if len(old) > len(content) else b"")
            os.fsync(stream)
        except BaseException:
            _overwrite(stream.fileno(), old)
            raise


def _overwrite(fd: int, content: bytes, below: bytes = b"") -> None:
    """Make content the bytes of an open file, which is cut last; until then it may end in what is to be below."""
    rest = content + below
    while rest:
        rest = rest[os.pwrite(fd, rest, len(content + below) - len(rest)) :]
    os.ftruncate(fd, len(content))


def _make_like(new: str, path: str) -> None:
    """Give the file new owner, mode, access list, attributes and SELinux context of the file at path."""
    there = os.stat(path)
    os.chown(new, there.st_uid, there.st_gid)
    # A directory can have given the new file an access list of its own.
    for name in set(os.listxattr(new)) - set(os.listxattr(path)) if hasattr(os, "listxattr") else ():
        os.removexattr(new, name)
    shutil.copystat(path, new)
    os.utime(new)


def _take_lease(stream: BinaryIO, kind: str) -> None:
    """Wait until nobody else has the open file open for writing (F_RDLCK), or at all (F_WRLCK).

    Whoever opens it afterwards waits until it is closed here. Where there are no leases, or others keep the file open
    for LEASE_SECONDS, this goes on without one.
    """
    signal.signal(signal.SIGIO, signal.SIG_IGN)  # what the kernel tells a holder that others wait
    deadline = time.monotonic() + LEASE_SECONDS
    while hasattr(fcntl, "F_SETLEASE") and time.monotonic() < deadline:
        try:
            fcntl.fcntl(stream, fcntl.F_SETLEASE, getattr(fcntl, kind))
            return
        except OSError as exc:
            if exc.errno != errno.EAGAIN:
                return
        time.sleep(0.001)
