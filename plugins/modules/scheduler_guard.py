#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: scheduler_guard
author: The aurora.cluster authors (!UNKNOWN)
version_added: 1.1.0
short_description: (internal) Warn if the upstream scheduler's guard does not compile or is not loaded
description:
  - With O(scripts), the module compiles the guard against the installed scheduler. With O(port), it asks the running scheduler for the guard.
  - The module never reports a change, because the compiled classes are only a cache. A scheduler that finds none compiles the guard as it starts.
options:
  host:
    description: The host name that peers use to reach the machine.
    type: str
    required: true
  scripts:
    description: The program that the unit starts, and then the start script that comes with the scheduler.
    type: list
    elements: path
  java_home:
    description: The home directory of the Java that the inventory names. If empty, Java is found on the C(PATH).
    type: str
    default: ""
  port:
    description: The scheduler's HTTP port.
    type: int
extends_documentation_fragment:
  - ansible.builtin.action_common_attributes
  - aurora.cluster.attributes
attributes:
  check_mode:
    support: none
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

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_file_systems
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_guard import WITHOUT_GUARD, ask_for_guard

COMPILER = ["/usr/bin/python3", "-I", "/usr/local/lib/aurora-cluster-java/bin/guard_compiler.py"]
CLASSES = "/usr/local/lib/aurora-cluster-java/guard"  # the compiler keeps a directory there for each set of jars


def remove_emptied_classes() -> None:
    """The scheduler cannot start with classes that a power cut has emptied, and the compiler would keep them."""
    for directory in glob.glob(f"{CLASSES}/*"):
        if not all(map(os.path.getsize, glob.glob(f"{directory}/**/*.class", recursive=True))):
            shutil.rmtree(directory)


def compile_guard(module: AnsibleModule) -> str:
    """Return a warning, or "" if the classes are ready."""
    home = module.params["java_home"]
    command = [*COMPILER, f"{home}/bin/java" if home else "java", *module.params["scripts"]]
    remove_emptied_classes()
    before = glob.glob(f"{CLASSES}/*")
    status, _output, errors = module.run_command(command, expand_user_and_vars=False)
    if glob.glob(f"{CLASSES}/*") != before:
        sync_file_systems(CLASSES)
    if not status:
        return ""
    return f"the guard does not compile against the installed Aurora scheduler. {WITHOUT_GUARD}. The reason: {errors.strip()}"


def check_loaded(host: str, port: int) -> str:
    """Return a warning, or "" if the guard is loaded."""
    loaded = ask_for_guard(host, port)
    if loaded is None:
        return f"the Aurora scheduler did not say on port {port} whether its guard is loaded. Run aurora.cluster.audit."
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
            "scripts": {"type": "list", "elements": "path"},
            "java_home": {"type": "str", "default": ""},
            "port": {"type": "int"},
        },
        required_one_of=[("scripts", "port")],
        mutually_exclusive=[("scripts", "port")],
    )
    host = module.params["host"]
    warning = compile_guard(module) if module.params["scripts"] else check_loaded(host, module.params["port"])
    if warning:
        module.warn(f"{host}: {warning}")
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
