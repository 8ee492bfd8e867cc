# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run apt-get and dpkg so that they wait for locks, ask nothing, keep changed settings, and report why they failed."""

from __future__ import annotations

import contextlib
import functools
import os
import re
import signal
import socket
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._apt.errors import explain_failure
from ansible_collections.aurora.cluster.plugins.module_utils._apt.keys import advise_new_key
from ansible_collections.aurora.cluster.plugins.module_utils._apt.status import COMPLETE, QUERY, Package, parse_status
from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_file_systems, write_file
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read
from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins

ENVIRONMENT = {
    "LC_ALL": "C.UTF-8",
    "LANGUAGE": "C",
    "DEBIAN_FRONTEND": "noninteractive",
    "APT_LISTCHANGES_FRONTEND": "none",
    "APT_LISTBUGS_FRONTEND": "none",
    "NEEDRESTART_SUSPEND": "1",  # its hook would restart services that no plan has shown
}
KEEP_SETTINGS = ("--force-confdef", "--force-confold")
OPTIONS = (
    *(f"Dpkg::Options::={option}" for option in KEEP_SETTINGS),
    # Without Pattern-Only, apt-get takes an unknown name with a dot for a regular expression.
    "APT::Cmd::Pattern-Only=true",
    # With these settings of a machine, a command would do more or less than it says.
    *(
        f"APT::Get::{name}=false"
        for name in ("AutomaticRemove", "Purge", "Download-Only", "Simulate", "Assume-No", "Trivial-Only")
    ),
)
# apt's own DPkg::Lock::Timeout covers neither the lock of the lists nor that of the downloads.
PATIENCE, PAUSE = 600, 1
REFRESH_LIMIT = 600  # seconds for each of two tries. apt's own time limits do not end every hang.
LOCKED = re.compile(r"^E: Could not get lock |^dpkg: error: .* locked by another process", re.MULTILINE)
BAD_SOURCE = (
    "Check the machine's network and proxy, or correct or disable that source in /etc/apt/sources.list or /etc/apt/sources.list.d. "
    "Then run the same command again."
)
RENAMED = re.compile(r"changed its '\w+' value from")
ACCEPT_RENAMED = "If you expect this change, run `apt-get update --allow-releaseinfo-change` on the machine. Then run the same command again."
FRONTEND_LOCK = "/var/lib/dpkg/lock-frontend"
POLICY, SAVED = "/usr/sbin/policy-rc.d", ".aurora-cluster"
NO_STARTS = "#!/bin/sh\n# aurora.cluster is installing packages.\nexit 101\n"
# In the table of `apt-cache policy`: " *** 1.0 500" is a version with its priority, and the lines below it are its sources.
VERSION = re.compile(r"^ (?:\*\*\*|   ) (\S+) (-?\d+).*\n((?: {6,}.*\n?)*)", re.MULTILINE)


class Failed(Exception):
    """A command failed, or must not run. The text says why."""


class Locked(Failed):
    """Another process has held a lock for too long."""


class Hung(Failed):
    """The refresh of the package lists has not ended."""


class Forbidden(Failed):
    """A hold or a pin of the machine forbids the change, so another source would not help."""


class Offer(NamedTuple):
    """The versions of a package. priorities: version -> its priority by the machine's pins, newest first. sources: version -> its archives."""

    installed: str
    candidate: str
    priorities: dict[str, int]
    sources: dict[str, set[str]]


def run_refresh(run: Callable, words: list[str], **options: object) -> tuple[int, str, str]:
    """Run `apt-get update` with a time limit, and once more after that. No other command gets a limit, because it may run dpkg."""
    for _try in range(2):
        status, output, errors = run(["timeout", "--kill-after=10", str(REFRESH_LIMIT), *words], **options)
        if status not in (124, -signal.SIGKILL):  # timeout sends SIGKILL to itself too
            return status, output, errors
    raise Hung(
        f"`apt-get update` on {socket.gethostname()} did not end within {REFRESH_LIMIT} s, in two tries. {BAD_SOURCE}"
    )


def is_locked(path: str) -> bool:
    """Return whether another process holds a lock, without taking it."""
    try:
        with open(path, "rb") as stream:
            os.lockf(stream.fileno(), os.F_TEST, 0)
    except FileNotFoundError:
        return False
    except (BlockingIOError, PermissionError):
        return True
    return False


@contextlib.contextmanager
def prevent_starts() -> Iterator[None]:
    """Keep packages from starting or restarting daemons. The machine's own policy comes back afterwards, also after an interrupted run."""
    until = time.monotonic() + PATIENCE
    # The policy would also apply to an installation that is running now.
    while is_locked(FRONTEND_LOCK) and time.monotonic() < until:
        time.sleep(PAUSE)
    if os.path.lexists(POLICY) and read(POLICY) != NO_STARTS:
        os.replace(POLICY, POLICY + SAVED)
    try:
        write_file(POLICY, NO_STARTS, 0o755)
        yield
    finally:
        restore_policy()


def restore_policy() -> None:
    if os.path.lexists(POLICY + SAVED):
        os.replace(POLICY + SAVED, POLICY)
    elif os.path.exists(POLICY):
        os.remove(POLICY)
    sync_installation()


def is_policy_left(run: Callable) -> bool:
    """Return whether an interrupted installation has left its policy, and no installation needs that policy any more."""
    return read(POLICY) == NO_STARTS and not is_locked(FRONTEND_LOCK) and not Apt(run).is_interrupted()


def sync_installation() -> None:
    """dpkg syncs the files of a package, but not what its scripts write. No later run would repeat the scripts."""
    try:
        sync_file_systems(os.path.dirname(POLICY), "/etc", "/var/lib", "/boot")
    except OSError as error:
        raise Failed(f"The file system of {error.filename} cannot write to its disk: {error.strerror}") from None


class Apt:
    """apt on this machine. run: AnsibleModule.run_command. options: further settings of apt, as NAME=VALUE."""

    def __init__(self, run: Callable, *options: str) -> None:
        self.run = run
        self.options = [f"--option={option}" for option in (*OPTIONS, *options)]

    def call(self, *words: str, may_fail: bool = False, refreshes: bool = False) -> str:
        """Return the output of a command, which is repeated while another process holds one of the locks."""
        until = time.monotonic() + PATIENCE
        run = functools.partial(run_refresh, self.run) if refreshes else self.run
        while True:
            status, *texts = run([*words], environ_update=ENVIRONMENT)
            # A package's script may print any bytes, but Ansible accepts only UTF-8 in a result.
            output, errors = (text.encode("utf-8", "surrogateescape").decode("utf-8", "replace") for text in texts)
            locked = bool(status and LOCKED.search(errors))
            if not locked or time.monotonic() >= until:
                break
            time.sleep(PAUSE)
        if locked or (status and not may_fail):
            command = " ".join(word for word in words if not word.startswith("--option"))
            waited = f" after waiting {PATIENCE} s for another process" if locked else ""
            kind = Locked if locked else Failed
            raise kind(remove_logins(f"`{command}` failed{waited}: {explain_failure(output, errors)}"))
        return output

    def get(self, *words: str, may_fail: bool = False) -> str:
        """Run apt-get."""
        return self.call("apt-get", *self.options, *words, may_fail=may_fail, refreshes=words[0] == "update")

    def refresh(self, strict: bool = False) -> None:
        """Update the package lists. strict: whether an archive that does not answer is an error."""
        try:
            self.get("update", *(["--option=APT::Update::Error-Mode=any"] if strict else []))
        except Failed as error:
            if RENAMED.search(str(error)):
                raise Failed(f"{str(error).rstrip('.')}. {ACCEPT_RENAMED}") from error
            if not strict or isinstance(error, (Locked, Hung)):  # an installation adds a remedy of its own
                raise
            raise Failed(f"{str(error).rstrip('.')}. {advise_new_key(str(error)) or BAD_SOURCE}") from error

    def refresh_source(self, source: str, strict: bool = False) -> None:
        """Update the lists of one file of sources, and keep all other lists."""
        only: tuple[str, ...] = (
            "Dir::Etc::SourceParts=-",
            "APT::Get::List-Cleanup=0",
            f"Dir::Etc::SourceList={source}",
        )
        only += ("APT::Update::Error-Mode=any",) if strict else ()
        self.get("update", *(f"--option={option}" for option in only))

    def find_offers(self, names: list[str]) -> dict[str, Offer]:
        """Return package -> its versions. Unknown packages are left out."""
        output = self.call("apt-cache", *self.options, "policy", *names) if names else ""
        found = {}
        for name, text in re.findall(r"^(\S+):\n((?: .*\n?)*)", output, re.MULTILINE):
            rows = VERSION.findall(text)
            named = dict(re.findall(r"^  (Installed|Candidate): ([^(\s]\S*)", text, re.MULTILINE))
            found[name] = Offer(
                named.get("Installed", ""),
                named.get("Candidate", ""),
                {version: int(priority) for version, priority, _sources in rows},
                {
                    version: {line.split(None, 1)[1].strip() for line in sources.splitlines()}
                    for version, _priority, sources in rows
                },
            )
        return found

    def list_holds(self) -> list[str]:
        """Return the packages that are on hold. apt-mark would first read all lists, so it is asked only if dpkg has a hold."""
        if "\nStatus: hold " not in self.call(*QUERY):
            return []
        return self.call("apt-mark", "showhold").split()

    def list_packages(self) -> dict[str, Package]:
        """Return the packages that dpkg knows."""
        return parse_status(self.call(*QUERY))

    def list_states(self) -> dict[str, str]:
        """Return package -> its state for dpkg, such as installed or config-files."""
        return {name: package.state for name, package in self.list_packages().items()}

    def is_interrupted(self) -> bool:
        """Return whether packages are installed only in part."""
        journal = "/var/lib/dpkg/updates"
        left = os.path.isdir(journal) and any(name.isdigit() for name in os.listdir(journal))
        return left or not {*self.list_states().values()} <= COMPLETE

    def repair(self, *newer: str, may_remove: bool = False) -> None:
        """Finish an interrupted installation. newer: packages to update on the way."""
        self.call("dpkg", "--configure", "--pending", *KEEP_SETTINGS, may_fail=True)
        limits = [*([] if may_remove else ["--no-remove"]), *(["--only-upgrade"] if newer else [])]
        self.get("--assume-yes", *limits, "--fix-broken", "install", *newer)
