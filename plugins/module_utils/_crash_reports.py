# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a person reads of an unknown error in our code: the machine, the component, and how to report it.

Modules use `reported`. plugin_utils/_errors/crash_reports.py has the same for the plugins on the controller.
"""

from __future__ import annotations

import functools
import platform
import traceback
from collections.abc import Callable
from pathlib import Path
from types import TracebackType

from ansible.module_utils.ansible_release import __version__ as core
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._process import use_system_defaults

COLLECTION = Path(__file__).parents[2]
# What our code calls the two, wherever it goes through machines or components.
MACHINE, COMPONENT = ("host", "inventory_hostname"), ("component", "role")


def concerned(trace: TracebackType | None, names: tuple[str, ...]) -> str:
    """Return what a variable of these names held in the innermost call that has one; empty where none does."""
    found = ""
    for frame, _line in traceback.walk_tb(trace):
        for value in map(frame.f_locals.get, names):
            about = getattr(value, "about", None)  # of a Component
            value = about.get("component") if isinstance(about, dict) else value
            found = value if value and isinstance(value, str) else found
    return found


def described(plugin: str, error: BaseException, machine: str = "", component: str = "") -> str:
    """Return the first sentence of a report: where an error happened, and what Python says of it."""
    trace = error.__traceback__
    about = [machine or concerned(trace, MACHINE), concerned(trace, COMPONENT) or component]
    ours = [call for call in traceback.extract_tb(trace) if Path(call.filename).is_relative_to(COLLECTION)]
    place = f" ({Path(ours[-1].filename).relative_to(COLLECTION)}, line {ours[-1].lineno})" if ours else ""
    return (
        f"{plugin} failed with an unknown error{' on ' if any(about) else ''}{', '.join(filter(None, about))}: "
        f"{type(error).__name__}: {error}{place}. When reporting this error, include this message, the command you ran, and its output from the plan onward"
    )


def reported(main: Callable[[], None]) -> Callable[[], None]:
    """Return a module's main function that reports its crashes, and runs with the default umask and PATH."""

    @functools.wraps(main)
    def run() -> None:
        try:
            with use_system_defaults():
                main()
        except Exception as error:
            found = [
                value for frame, _line in traceback.walk_tb(error.__traceback__) for value in frame.f_locals.values()
            ]
            module = next((value for value in found if isinstance(value, AnsibleModule)), None)
            if module is None or not hasattr(module, "params"):  # it has not read its arguments yet
                raise
            component = module.params.get("component") or module.params.get("role") or ""
            said = described(f"aurora.cluster.{module._name.rpartition('.')[2]}", error, platform.node(), component)
            module.fail_json(  # which hides passwords
                msg=f"{said}. Also include the output of `ansible-galaxy collection list aurora.cluster`. "
                "See the collection's CONTRIBUTING.md for where to report bugs. "
                f"Versions: ansible-core {core}, Python {platform.python_version()}."
            )

    return run
