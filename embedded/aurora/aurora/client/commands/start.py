# SPDX-License-Identifier: GPL-3.0-or-later
"""The start of `aurora`. The package's first line sets Python up; elsewhere Python starts again, before the commands load."""

import os
import sys
import warnings

MARK = "AURORA_CLIENT_STARTED_AGAIN"  # holds the user's own PYTHONHASHSEED


def begin() -> None:
    """The installed program. Job files read the same each time: sets have one order, and bytes in a text are a mistake."""
    if MARK not in os.environ:
        settings = {**os.environ, MARK: os.environ.get("PYTHONHASHSEED", "")}
        arguments = sys.orig_argv[1:]
        if arguments[0] == "-E":  # pipx adds it, and Python would then ignore the seed too
            del arguments[0]
            settings = {name: value for name, value in settings.items() if not name.startswith("PYTHON")}
        os.execve(sys.executable, [sys.executable, "-b", *arguments], {**settings, "PYTHONHASHSEED": "0"})
    os.environ.pop("PYTHONHASHSEED", None)  # which is nothing for programs that are started from here
    if before := os.environ.pop(MARK):
        os.environ["PYTHONHASHSEED"] = before
    warnings.simplefilter("ignore", BytesWarning)  # outside of job files
    from .main import main

    main()
