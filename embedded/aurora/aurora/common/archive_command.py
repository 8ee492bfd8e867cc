# SPDX-License-Identifier: GPL-3.0-or-later
"""How a job names an archive at a URL: as a command line that the executor recognises.

So the job needs no field that other clients lack, and an executor that does not know the command fails the task.
"""

from __future__ import annotations

import re
import shlex
from dataclasses import dataclass
from urllib.parse import urlsplit

COMMAND = "aurora-executor-unpack"


@dataclass(frozen=True)
class Archive:
    url: str
    sha256: str
    login: str  # the name of a secret of the role, or ""
    into: str
    file: str = ""  # the name of a download that stays one file

    @property
    def checksum(self) -> str:
        return self.sha256.strip().lower().removeprefix("sha256:")

    def write_command(self) -> str:
        words = [COMMAND, self.url, self.sha256, self.login, self.into]
        if self.file:  # only then: a further word would update stored jobs, and the executor of 1.2 refuses it
            words.append(self.file)
        return shlex.join(words)

    def check(self) -> None:
        """Raise ValueError with a remedy."""
        url = urlsplit(self.url.strip())
        if url.scheme not in ("http", "https") or not url.hostname:
            raise ValueError("the URL must begin with http:// or https:// and a host")
        if "@" in url.netloc:
            raise ValueError(
                'everybody can read the URL: move its login to a secret of the role, and set login="SECRET"'
            )
        if not re.fullmatch(r"[0-9a-f]{64}", self.checksum):
            raise ValueError("sha256 must be the 64 digits that `sha256sum ARCHIVE` prints")
        if self.login and not re.fullmatch(r"\w[\w.-]*", self.login):
            raise ValueError("login must be the name of a secret of the role, and not the password itself")
        if "/" in self.file or self.file in (".", ".."):
            raise ValueError('file must be a name without a directory. Write into="DIRECTORY", file="NAME"')


def read_command(cmdline: str) -> Archive | None:
    """Return the archive of a process, or None for any other command. Raises ValueError."""
    if not cmdline.startswith(f"{COMMAND} "):
        return None
    try:
        archive = Archive(*shlex.split(cmdline)[1:])
    except (TypeError, ValueError):
        raise ValueError("the command of Unpack was changed, or a bound value contains a quote") from None
    archive.check()
    return archive
