# SPDX-License-Identifier: GPL-3.0-or-later
"""The machines that a command line names, directly or in a file."""

import re

from ...common.text import read_text
from ..exit_codes import BAD_PARAMETER, Exit


def names(listed: str | None, filename: str | None, may_be_empty: bool = False) -> list[str]:
    """Return the hosts of a list HOST,HOST or of a file. Each line of the file has a host or such a list, and # begins a comment."""
    if bool(filename) == bool(listed):
        raise Exit(BAD_PARAMETER, "Please specify either --filename or --hosts")
    try:
        lines = (read_text(filename) if filename else listed or "").split("\n")
    except OSError as error:  # the error already names the file
        raise Exit(BAD_PARAMETER, f"Cannot read the host list: {error}") from None
    except ValueError as error:
        raise Exit(BAD_PARAMETER, f"Cannot read the host list: {filename}: {error}") from None
    hosts = sorted({word for line in lines for word in re.split(r"[\s,;]+", line.partition("#")[0]) if word})
    if not hosts and not may_be_empty:
        raise Exit(BAD_PARAMETER, f"No hosts specified{f' in {filename}' if filename else ''}")
    return hosts
