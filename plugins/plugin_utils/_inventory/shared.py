# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compute once what each machine's task would compute from the inventory of all machines.

Each task has its own process on the controller. So the first task of a play leaves the result in the command's temporary directory.
"""

from __future__ import annotations

import base64
import contextlib
import fcntl
import hashlib
import json
import os
import pickle
import shutil
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, TypeVar

from ansible import constants
from ansible.vars.hostvars import HostVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import Play, find_play

with contextlib.suppress(ImportError):  # ansible-core depends on it; ansible-test imports plugins without it
    from cryptography.fernet import Fernet

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
Result = TypeVar("Result")
KEY = base64.urlsafe_b64encode(os.urandom(32))  # only in memory; the tasks inherit it from their parent


def _find_our_play() -> Play | None:
    """A user's play may change any variable between two tasks, so nothing is shared there."""
    play = find_play()
    return play if play and Path(play.path).resolve().is_relative_to(PLAYBOOKS) else None


@contextlib.contextmanager
def _lock_answer(directory: str, question: list[Any]) -> Iterator[Path]:
    path = Path(constants.DEFAULT_LOCAL_TMP, directory, hashlib.sha256(json.dumps(question).encode()).hexdigest())
    path.parent.mkdir(exist_ok=True)
    with open(path.with_suffix(".lock"), "wb") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)  # the other tasks wait for the first
        yield path


def _store(path: Path, answer: bytes) -> None:
    """On a full disk, the next task must find no half answer."""
    path.with_suffix(".new").write_bytes(answer)
    path.with_suffix(".new").replace(path)


def compute_once(
    function: Callable[..., Result], hosts: Iterable[str], hostvars: Mapping[str, Any], *arguments: str
) -> Result:
    """Return function(hosts, hostvars, *arguments), which runs once in each play of this collection.

    The function must read no facts or results, because a play changes them. It must return JSON's types, and no secret.
    """
    names, play = list(hosts), _find_our_play()
    if not (play and isinstance(hostvars, HostVars)):
        return function(names, hostvars, *arguments)
    with _lock_answer("shared", [play.identity, function.__module__, function.__qualname__, names, arguments]) as path:
        if not path.exists():
            _store(path, json.dumps(function(names, hostvars, *arguments)).encode())
    return json.loads(path.read_bytes())


@contextlib.contextmanager
def open_secret_list(name: str) -> Iterator[list[Any] | None]:
    """Yield a list that the tasks of this play read and change one after another; or None in a user's play. Its file is encrypted."""
    if not (play := _find_our_play()):
        yield None
        return
    with _lock_answer("shared-secrets", [play.identity, name, KEY.decode()]) as path:
        before = pickle.dumps([])
        with contextlib.suppress(FileNotFoundError):
            before = Fernet(KEY).decrypt(path.read_bytes())
        items = pickle.loads(before)  # noqa: S301 - only this command has the key
        yield items
        if (after := pickle.dumps(items)) != before:
            with contextlib.suppress(FileNotFoundError):  # a secret has changed meanwhile
                _store(path, Fernet(KEY).encrypt(after))


def forget_secret_lists() -> None:
    """Call this when a secret gets another value."""
    shutil.rmtree(Path(constants.DEFAULT_LOCAL_TMP, "shared-secrets"), ignore_errors=True)
