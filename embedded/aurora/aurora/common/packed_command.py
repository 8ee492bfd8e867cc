# SPDX-License-Identifier: GPL-3.0-or-later
"""How a job carries a directory: as a command line that any shell can run."""

import re

# With -m, files get the present time. Browsers would take a changed file with a fixed time for the file that they have.
EXTRACT = " | base64 -d | tar -xzmf -"
PACKED = re.compile(rf"(mkdir -p (.+) && cd \2 && )?echo (?P<archive>[\w+/=]*){re.escape(EXTRACT)}", re.DOTALL)


def hide_archive(cmdline: str) -> tuple[str, dict[str, str]]:
    """Return the command and its variables. Every user reads a command line, but only the owner reads an environment.

    Other scripts stay as they are: only after -c does bash give its place, and so its signals, to the last command.
    """
    if not (packed := PACKED.fullmatch(cmdline)):
        return cmdline, {}
    return f'{packed[1] or ""}echo "$AURORA_PACKED"{EXTRACT}', {"AURORA_PACKED": packed["archive"]}
