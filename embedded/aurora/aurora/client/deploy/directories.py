# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories of Unpack. The controller packs them, because only it knows its secrets and what git ignores."""

from dataclasses import dataclass
from typing import Any

from ..job_files._packing import SEPARATOR, Packed, PackingError, pack_files, select_files


@dataclass
class Directories:
    root: str  # of the copy of the controller's files
    answers: dict[str, dict[str, Any]]  # a request with the controller's path -> the fields of Packed, or an error

    def find_packed(self, asked: list[str], path: str, hidden: list[str]) -> Packed:
        """Return a directory's archive, and add the request for it to `asked`."""
        if not path.startswith(f"{self.root}/"):  # an absolute path means a directory of this machine
            return pack_files(select_files(path, hidden=hidden))
        request = SEPARATOR.join([path, *hidden])
        asked.append(request)
        answer = self.answers.get(request.removeprefix(self.root))
        if answer is None:  # the controller sends it, and has all files read again
            return Packed("", [])
        if "error" in answer:
            raise PackingError(answer["error"])
        return Packed(**answer)
