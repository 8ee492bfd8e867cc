# SPDX-License-Identifier: GPL-3.0-or-later
"""With any_errors_fatal or run_once, Ansible ends the play at an unreachable machine despite ignore_unreachable, unless ignore_errors is set too."""

from __future__ import annotations

from pathlib import Path

import yaml

ROOT = Path(__file__).parents[3]
KEYWORDS = ("ignore_unreachable", "ignore_errors", "any_errors_fatal", "run_once", "delegate_to")
# They connect to no machine.
LOCAL = {f"ansible.builtin.{name}" for name in ("debug", "fail", "import_tasks", "include_tasks", "meta", "set_fact")}


def list_fatal(entries, inherited):
    for entry in entries:
        outer = {"any_errors_fatal": False} if "hosts" in entry else inherited
        keywords = outer | {name: entry[name] for name in KEYWORDS if name in entry}
        if inner := [task for part in ("tasks", "block", "rescue", "always") for task in entry.get(part, [])]:
            yield from list_fatal(inner, keywords)
        elif keywords.get("ignore_unreachable") and not keywords.get("ignore_errors"):
            is_local = LOCAL & {*entry} or keywords.get("delegate_to") == "localhost"
            if (keywords["any_errors_fatal"] or keywords.get("run_once")) and not is_local:
                yield entry["name"]


def test_an_ignored_machine_ends_no_play():
    found = []
    for path in [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")]:
        if "ignore_unreachable" in (text := path.read_text(encoding="utf-8")):
            # A file of tasks must also work in a play with any_errors_fatal.
            found += [f"{path.name}: {name}" for name in list_fatal(yaml.safe_load(text), {"any_errors_fatal": True})]
    assert found == []
