# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line that carries a directory, and its readable form: a line for each file."""

import base64
import functools
import io
import re
import zlib
from typing import Any

from ...common.packed_command import EXTRACT

ARCHIVE = re.compile(rf"(?<=echo )H4sI[A-Za-z0-9+/=]+(?={re.escape(EXTRACT)})")
MOST_BYTES = 16 * 2**20  # anybody may have written the job


def write_command(archive: str) -> str:
    """Return a command that needs nothing of the executor."""
    return f"echo {archive}{EXTRACT}"


@functools.lru_cache(64)
def list_files(archive: str) -> list[str]:
    """Return name, mode and digest of each member, or the archive itself if it cannot be read."""
    import hashlib  # here, because most commands meet no archive
    import tarfile

    found, gzip = [], zlib.decompressobj(zlib.MAX_WBITS | 16)
    try:
        content = gzip.decompress(base64.b64decode(archive), MOST_BYTES)
        with tarfile.open(fileobj=io.BytesIO(content), mode="r:") as tar:
            for member in tar:
                digest = hashlib.sha256(content[member.offset_data : member.offset_data + member.size]).hexdigest()
                what = f"-> {member.linkname}" if member.linkname else f"{member.mode:o} {digest[:20]}"
                found.append(f"{member.name}/" if member.isdir() else f"{member.name} {what}")
    except (ValueError, zlib.error, tarfile.TarError):
        return [archive]
    return found if gzip.eof else [archive]


def show_files(value: Any) -> Any:
    """Return a job with lists of files in place of its archives. Unlike an archive, a list does not depend on zlib's version."""
    if isinstance(value, dict):
        return {name: show_files(item) for name, item in value.items()}
    if isinstance(value, list):
        return [show_files(item) for item in value]
    if isinstance(value, str) and (archives := ARCHIVE.findall(value)):
        return [ARCHIVE.sub("FILES", value), *map(list_files, archives)]
    return value
