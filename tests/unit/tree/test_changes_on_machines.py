# SPDX-License-Identifier: GPL-3.0-or-later
"""Code for machines overwrites and removes only through module_utils/_ownership.py, and does not rely on sudo's PATH.

To give a role a file, add no task. Add an entry to the list `files` of `__<role>_about` in the role's vars/main.yml, and create the list
if it is missing. Use the `files` of a daemon, such as `__zookeeper_files`, only if that daemon must restart for the file.
See "The description" in docs/architecture.md.

Other tasks use component_files with `role`, `claim` or `paths`, and software_absent. Each exception is listed here with its reason.
"""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]
WRITERS = {"copy", "template", "unarchive", "get_url", "assemble", "blockinfile", "lineinfile", "replace"}
WRITERS |= {"apt", "package", "apt_repository", "deb822_repository", "cron", "data_absent"}
DESTRUCTIVE = re.compile(
    r"(?<![\w-])(rm|mv|cp|tee|truncate|purge|mask|unmask|-delete|sed -i|ln -\w*f\w*)(?![\w-])|(?<![\d=-])> ?/(?!dev/)"
)
SBIN = re.compile(
    r"(?<![\w/.-])(nft|runuser|sysctl|useradd|usermod|groupadd|ldconfig|nginx|reboot|shutdown|iptables)(?![\w.-])"
)
CALLS = re.compile(
    r"os\.(unlink|remove|replace|rename)|shutil\.(rmtree|move|copy\w*)|packages\.remove|write_file|.*\.(atomic_move|unlink|write_text|write_bytes)"
)

TEMPORARY = "a temporary directory that the run has created"
NAMED = "the path is named after aurora-cluster"
STATE = "the state of a deployed daemon, which the user has asked to change"
ARCHIVE = "an archive's own directory; archive.yml refuses a path of the user's"
# File -> the number of its tasks that overwrite or remove by themselves, and why that is safe.
TASKS = {
    "playbooks/collect.yml": (1, TEMPORARY),
    "playbooks/hello_world.yml": (1, "copies only the examples that are missing, and overwrites nothing"),
    "playbooks/import_jobs.yml": (2, TEMPORARY),
    "playbooks/replace_scheduler.yml": (3, NAMED),
    "playbooks/restore.yml": (2, NAMED),
    "playbooks/rotate.yml": (1, NAMED),
    "playbooks/secure.yml": (2, NAMED),
    "playbooks/plays/tasks/admit_to_routes.yml": (
        1,
        "adds a line only beside the lines that our template has written",
    ),
    "playbooks/plays/tasks/allow_in_firewall.yml": (1, NAMED),
    "playbooks/plays/tasks/drill.yml": (2, NAMED),
    "roles/_common/tasks/install/archive_link.yml": (2, ARCHIVE),
    "roles/_common/tasks/install/fetch.yml": (2, "the download directory"),
    "roles/_common/tasks/install/package_source.yml": (
        6,
        "the package directory, and files named after the inventory's repository",
    ),
    "roles/_common/tasks/state/move_aside.yml": (1, STATE),
    "roles/_common/tasks/install/unpack.yml": (2, ARCHIVE),
    "roles/_common/tasks/security/credentials.yml": (1, NAMED),
    "roles/_common/tasks/install/embedded_packages.yml": (2, TEMPORARY),
    "roles/_common/tasks/daemon/leave.yml": (1, "the mask takes the place of the unit that the role has just removed"),
    "roles/_common/tasks/state/save.yml": (2, NAMED),
    "roles/_common/tasks/state/discard.yml": (1, STATE),
    "roles/_common/tasks/state/unpack_directory.yml": (1, STATE),
    "roles/_common/tasks/daemon/uninstall.yml": (1, "only if the fact ownership says that the component was deployed"),
    "roles/aurora_scheduler/tasks/install.yml": (1, "masks only a unit that does not exist yet"),
    "roles/aurora_scheduler/tasks/uninstall.yml": (1, NAMED),
    "roles/cluster_balancer/tasks/configure.yml": (1, NAMED),
    "roles/cluster_monitoring/tasks/_node_exporter.yml": (1, NAMED),
    "roles/cluster_monitoring/tasks/_remove_targets.yml": (1, "only a file with the labels that the role writes"),
    "roles/devtools/tasks/install.yml": (1, "links into the archive; the plan refuses links of the user's"),
    "roles/zookeeper/tasks/_leave_tls_port.yml": (1, NAMED),
    "roles/firewall/tasks/_change.yml": (2, NAMED),
    "roles/firewall/tasks/main.yml": (1, NAMED),
    "roles/mesos_slave/tasks/_forget_services.yml": (1, NAMED),
    "roles/mesos_slave/tasks/leave.yml": (1, STATE),
    "roles/zookeeper/tasks/_initialise.yml": (1, "only the epoch of a server without data"),
}
# File -> why its code may overwrite or remove.
CODE = {
    "module_utils/_agents/drain_note.py": NAMED,
    "module_utils/_apt/calls.py": "its own policy-rc.d, also that of an interrupted call; the user's file is restored",
    "module_utils/_data_directories.py": STATE,
    "module_utils/_durable.py": "its callers are listed here",
    "module_utils/_hosts/boot_unit.py": NAMED,
    "module_utils/_hosts/write.py": "a marked block in the hosts file",
    "module_utils/_netrc.py": "a marked block in the file",
    "module_utils/_ownership.py": "the record",
    "module_utils/_paths.py": "for component_files, which asks _ownership.py",
    "module_utils/_updates/note.py": NAMED,
    "module_utils/_updates/sources.py": "apt's sources, for a release upgrade that the user has asked for",
    "module_utils/_updates/steps.py": NAMED,
    "module_utils/_updates/upgrade.py": NAMED,
    "modules/alert_receiver.py": TEMPORARY,
    "modules/aurora_job.py": TEMPORARY,
    "modules/aurora_jobs.py": TEMPORARY,
    "modules/cluster_report.py": TEMPORARY,
    "modules/component_files.py": "it asks _ownership.py",
    "modules/deb_bundle.py": "the bundle on the controller",
    "modules/deb_index.py": "the index of the package directory",
    "modules/local_processes.py": "its own directory on the controller",
    "modules/scheduler_guard.py": NAMED,
    "modules/software_absent.py": "it asks _ownership.py",
}


def list_tasks(items: list | None) -> Iterator[dict]:
    """Return the tasks of plays and blocks, without the tasks for the controller."""
    for item in items or []:
        if item.get("delegate_to") == "localhost" or item.get("connection") == "local":
            continue
        parts = [
            key for key in ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always") if key in item
        ]
        for key in parts:
            yield from list_tasks(item[key])
        if not parts:
            yield item


def read_action(task: dict) -> tuple[str, dict]:
    key = next((key for key in task if key.startswith(("ansible.builtin.", "aurora.cluster."))), "")
    options = task.get(key) or {}
    return key.rpartition(".")[2], options if isinstance(options, dict) else {"cmd": options}


def read_command(task: dict) -> str:
    """Return the command of a task, with the task's own variables, which may hold a script."""
    module, options = read_action(task)
    if module not in ("command", "shell", "raw"):
        return options.get("validate", "")
    words = options.get("argv", options.get("cmd", ""))
    return " ".join(map(str, [*(words if isinstance(words, list) else [words]), *task.get("vars", {}).values()]))


def bypasses_ownership(task: dict) -> bool:
    module, options = read_action(task)
    if task.get("check_mode") is True:
        return False
    if module == "component_files":
        writes = "{} |" not in options.get("files", "{} |") or "unwanted" in options or "files_from" in options
        return writes and not options.keys() & {"role", "claim"}
    if module == "deb_packages":
        return False
    if module == "file":
        return options.get("state") not in (None, "file", "directory", "touch")
    return module in WRITERS or "masked" in options or bool(DESTRUCTIVE.search(read_command(task)))


def needs_sbin(task: dict) -> bool:
    command = read_command(task)
    has_path = "/sbin" in command or "PATH" in task.get("environment", {})
    # systemd gives its units a PATH of its own.
    return bool(SBIN.search(command)) and not has_path and not command.startswith(("systemd-run", "systemctl"))


def list_machine_tasks() -> Iterator[tuple[str, dict]]:
    for path in sorted([*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")]):
        name = str(path.relative_to(ROOT))
        if not name.startswith(("roles/instances_", "roles/build/")):  # they work on the controller
            yield from ((name, task) for task in list_tasks(yaml.safe_load(path.read_text())))


def changes_files(source: str) -> bool:
    for call in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call)):
        name, mode = ast.unparse(call.func), "".join(map(ast.unparse, call.args[1:2]))
        if CALLS.fullmatch(name) or (name == "open" and mode.startswith("'w")):
            return True
    return bool(re.search(r"_apt\.packages import (\([^)]*|.*)\bremove\b", source))


def test_no_task_bypasses_the_ownership():
    found = Counter(name for name, task in list_machine_tasks() if bypasses_ownership(task))
    assert found - Counter({name: count for name, (count, _reason) in TASKS.items()}) == {}, __doc__


def test_no_module_bypasses_the_ownership():
    files = [*ROOT.glob("plugins/modules/*.py"), *ROOT.glob("plugins/module_utils/**/*.py")]
    found = {str(path.relative_to(ROOT / "plugins")) for path in files if changes_files(path.read_text())}
    assert found - {*CODE} == set(), __doc__


def test_programs_of_sbin_are_found_whatever_the_path_of_sudo_is():
    assert [(name, task["name"]) for name, task in list_machine_tasks() if needs_sbin(task)] == []


@pytest.mark.parametrize(
    ("check", "text"),
    [
        (bypasses_ownership, "ansible.builtin.apt: {name: prometheus, state: absent}"),
        (bypasses_ownership, "ansible.builtin.file: {path: /etc/prometheus, state: absent}"),
        (bypasses_ownership, "ansible.builtin.copy: {content: a, dest: /etc/haproxy/haproxy.cfg}"),
        (bypasses_ownership, "ansible.builtin.command: {argv: [rm, -r, /var/lib/prometheus]}"),
        (bypasses_ownership, "ansible.builtin.shell: echo a >/etc/default/prometheus"),
        (bypasses_ownership, "aurora.cluster.component_files: {files: '{{ mine | aurora.cluster.packed }}'}"),
        (needs_sbin, "ansible.builtin.command: {argv: [nft, list, ruleset]}"),
    ],
)
def test_such_a_task_is_found(check, text):
    assert check(yaml.safe_load(text))
