#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: scheduler_java_check
version_added: 1.0.0
short_description: (internal) Fail if the upstream scheduler would start on a Java on which it cannot reach ZooKeeper
description:
  - The ZooKeeper client of the releases 0.26 and 0.27 needs a correction on Java 14 and later. The role's Java starter makes this correction.
  - The module fails if the scheduler's start script would run such a Java without the starter. It reads the script, and runs nothing.
options:
  scripts:
    description: The program that the unit starts, and then the start script that comes with the scheduler.
    type: list
    elements: path
    required: true
  java_home:
    description: The home directory of the Java that the inventory names. If empty, Java is found on the C(PATH).
    type: str
    default: ""
  starter:
    description: Whether the unit has the starter in C(JAVA_HOME) and first on its C(PATH).
    type: bool
    default: true
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: Check the scheduler's start script
  aurora.cluster.scheduler_java_check:
    scripts: [/usr/sbin/aurora-scheduler]
"""

RETURN = ""

import os
import re
import shutil

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import LARGEST
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

FAULTY_CLIENT = "zookeeper-3.4.14.jar"
FIRST_AFFECTED_JAVA = 14


def find_home(program: str) -> str:
    """Return the directory above the bin/ of a program."""
    return os.path.dirname(os.path.dirname(os.path.realpath(program)))


def read_java_version(java: str) -> int:
    """Return the major version, or 0 if it is unknown. Java 8 calls itself 1."""
    found = re.search(r'^JAVA_VERSION="(\d+)', read_text(f"{find_home(java)}/release"), re.MULTILINE)
    return int(found[1]) if found else 0


def find_own_javas(script: str) -> list[str]:
    """Return the Java programs that a script chooses by path, whatever JAVA_HOME the unit sets."""
    homes = re.findall(r"""^(?:export )?JAVA_HOME=["']?(/[\w./+-]+)""", script, re.MULTILINE)
    if homes or re.search(r"\$\{?JAVA_HOME", script):
        return [f"{home}/bin/java" for home in homes[-1:]]
    return re.findall(r"(?<![\w})/.-])/(?:[\w.+-]+/)*bin/java\b", script)


def find_problem(scripts: list[str], java_home: str, starter: bool) -> str:
    """Return why the scheduler would not reach ZooKeeper, with the remedy, or "" if no reason is known."""
    texts = {path: read_text(path, LARGEST) for path in scripts}
    texts = {path: re.sub(r"(?m)^\s*#.*", "", text) for path, text in texts.items() if text.startswith("#!")}
    if not any(
        FAULTY_CLIENT in texts[path] or os.path.isfile(f"{find_home(path)}/lib/{FAULTY_CLIENT}") for path in texts
    ):
        return ""
    default = f"{java_home}/bin/java" if java_home else shutil.which("java") or ""
    for path, text in texts.items():
        # The starter needs the class path, which -jar hides.
        javas = find_own_javas(text) or ([default] if not starter or re.search(r"\s-jar\s", text) else [])
        versions = [read_java_version(java) for java in javas]
        if versions and min(versions) >= FIRST_AFFECTED_JAVA:
            return (
                f"{path} (aurora_scheduler_program) would run Java {versions[0]} ({javas[0]}) without the correction for the scheduler's "
                f"ZooKeeper client, so the scheduler could not connect. "
                f"{'' if starter else 'Set aurora_scheduler_java_home, which turns the correction on. '}"
                "The script must run `$JAVA_HOME/bin/java` or `java` with -classpath, and must not set JAVA_HOME. Or let it run Java 8 or 11."
            )
    return ""


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "scripts": {"type": "list", "elements": "path", "required": True},
            "java_home": {"type": "str", "default": ""},
            "starter": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    if problem := find_problem(**module.params):
        module.fail_json(msg=problem)
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
