#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: scheduler_guard
version_added: 1.1.0
short_description: (internal) Check that the upstream scheduler's guard compiles, or is loaded
description:
  - The module compiles the guard against the installed scheduler. With O(running), it asks the running scheduler for the guard instead.
  - The module never reports a change, because the compiled classes are only a cache. A scheduler that finds none compiles the guard as it starts.
options:
  host:
    description: The host name that peers use to reach the machine.
    type: str
    required: true
  required:
    description: Whether to fail without the guard, instead of a warning.
    type: bool
    default: false
  sources:
    description: The texts of the guard and its compiler, by file name. Without them, the deployed files and the deployed Java are checked.
    type: dict
  keep:
    description: Whether to keep the classes for the next start, and to remove those of other releases.
    type: bool
    default: false
  scripts:
    description: The program that the unit starts, and then the start script that comes with the scheduler.
    type: list
    elements: path
  java_home:
    description: The home directory of the Java that the inventory names. If empty, Java is found on the C(PATH).
    type: str
    default: ""
  running:
    description: Whether to ask the running scheduler.
    type: bool
    default: false
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: Compile the guard
  aurora.cluster.scheduler_guard:
    host: "{{ inventory_hostname }}"
    scripts: [/usr/sbin/aurora-scheduler]
"""

RETURN = ""

import glob
import os
import shutil
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_file_systems
from ansible_collections.aurora.cluster.plugins.module_utils._look import look, scheduler_program
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_guard import WITHOUT_GUARD, ask_for_guard
from ansible_collections.aurora.cluster.plugins.module_utils._look.upstream import read_upstream_settings

SOURCES = "/usr/local/lib/aurora-cluster-java/bin"
CLASSES = "/usr/local/lib/aurora-cluster-java/guard"  # the compiler keeps a jar there for the installed release
REMEDY = "Remove the cause, or set aurora_scheduler_allow_unguarded: true. Then run aurora.cluster.site."


def measure_classes() -> dict[str, int]:
    return {path: os.path.getsize(path) for path in glob.glob(f"{CLASSES}/*")}


def compile_guard(module: AnsibleModule, sources: str, java_home: str, scripts: list[str]) -> str:
    """Return a problem, or "" if the guard compiles. sources: the directory of the guard and its compiler."""
    classes, before = CLASSES, measure_classes()
    if module.check_mode or not module.params["keep"]:
        classes = f"{module.tmpdir}/guard"
        if before:
            shutil.copytree(CLASSES, classes)
    java = f"{java_home}/bin/java" if java_home else "java"
    command = ["/usr/bin/python3", "-IB", f"{sources}/guard_compiler.py", java, *scripts]
    status, _output, errors = module.run_command(
        command, expand_user_and_vars=False, environ_update={"GUARD_CLASSES": classes}
    )
    if measure_classes() != before:
        sync_file_systems(CLASSES)
    if not status:
        return ""
    return f"the guard does not compile against the Aurora scheduler. {WITHOUT_GUARD}. The reason: {errors.strip()}"


def compile_wanted(module: AnsibleModule) -> str:
    sources = Path(module.tmpdir, "bin")
    sources.mkdir()
    for name, text in module.params["sources"].items():
        (sources / name).write_text(text, encoding="utf-8")
    return compile_guard(module, str(sources), module.params["java_home"], module.params["scripts"])


def compile_deployed(module: AnsibleModule, deployed: dict[str, str]) -> str:
    # The compiler of an earlier version always writes beside its own directory.
    sources = shutil.copytree(SOURCES, f"{module.tmpdir}/bin")
    program = scheduler_program.started_by(f"{look.UNITS}/aurora-scheduler.service")
    return compile_guard(module, sources, deployed["AURORA_JAVA_HOME"], [program, *module.params["scripts"]])


def check_loaded(host: str, port: int) -> str:
    """Return a problem, or "" if the guard is loaded."""
    loaded = ask_for_guard(host, port)
    if loaded is None:
        return f"the Aurora scheduler did not say on port {port} whether its guard is loaded."
    if loaded:
        return ""
    return (
        f"the Aurora scheduler runs without the guard. {WITHOUT_GUARD}. If `journalctl -u aurora-scheduler -g guard` shows no reason, "
        "make the start script run `$JAVA_HOME/bin/java` or `java` with -classpath."
    )


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "required": {"type": "bool", "default": False},
            "sources": {"type": "dict"},
            "keep": {"type": "bool", "default": False},
            "scripts": {"type": "list", "elements": "path"},
            "java_home": {"type": "str", "default": ""},
            "running": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    host, required, problem = module.params["host"], module.params["required"], ""
    if module.params["sources"]:
        problem = compile_wanted(module) if required or module.params["keep"] else ""
    elif deployed := read_upstream_settings():
        required = (required and bool(deployed["security"])) or deployed["AURORA_GUARD"] == "required"
        if module.params["running"]:
            problem = check_loaded(host, int(deployed["http_port"]))
        elif required:
            problem = compile_deployed(module, deployed)
    if problem and required:
        module.fail_json(msg=f"{host}: {problem}\n{REMEDY}")
    if problem:
        module.warn(f"{host}: {problem}")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
