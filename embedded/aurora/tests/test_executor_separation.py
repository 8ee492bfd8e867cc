# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task sees of other users' processes, and who reads its files, on an agent with declared roles."""

import json
import os
import subprocess

import pytest
from agent import AgentServer, assign, launch
from conftest import SOURCE, until
from small_image import save

pytestmark = pytest.mark.system
EXECUTOR = f"import sys; sys.path.insert(0, {str(SOURCE)!r}); from aurora.executor import executor; executor.main()"
# Mounts as systemd leaves them, with a bus, and with a covered boot id as in a container. This computer's mounts do not change.
MACHINE = """
mount -t tmpfs tmpfs /run; mkdir /run/dbus /run/early /run/late; touch /run/dbus/system_bus_socket
echo covered >/run/id; mount --bind /run/id /proc/sys/kernel/random/boot_id
mount -t tmpfs tmpfs /run/early; touch /run/early/file; mount --make-rshared /; exec "$@"
"""
LOOK = (
    "[ -e /proc/1 ] && all=all; [ -e /run/dbus/system_bus_socket ] && bus=bus; "
    "read -r id </proc/sys/kernel/random/boot_id; echo $(umask) $id $all $bus"
)
WAIT = "until [ -e {} ]; do read -t 0.1 <> <(:); done; true"  # without a program


@pytest.fixture
def start(open_path):
    """Start a task on an agent that has declared www-data."""
    (open_path / "roles/secrets/www-data").mkdir(parents=True)
    (open_path / "roles/roles.json").write_text(json.dumps({"www-data": {"uid": 33, "directories": []}}))
    (open_path / "roles/separated").touch()
    started = []

    def run(role, *processes, before=(), flags=(), **more):
        said = {"task": {"processes": processes, "finalization_wait": 50}, "lifecycle": {}, **more}
        agent = AgentServer(launch(json.dumps(assign(said, role)).encode()))
        command = [
            "unshare",
            "--mount",
            "sh",
            "-ec",
            MACHINE,
            "sh",
            *before,
            "/usr/bin/python3",
            "-c",
            EXECUTOR,
            *flags,
        ]
        environment = {**os.environ, **agent.environment(open_path), "AURORA_JOB_ROLES": str(open_path / "roles")}
        program = subprocess.Popen(command, env=environment)
        program.agent, program.sandbox = agent, open_path / "sandbox"
        started.append(program)
        return program

    yield run
    for program in started:
        program.terminate()
        program.wait(50)
        program.agent.close()


def finish(program, name="p"):
    program.wait(60)
    assert program.agent.states()[-1] == "TASK_FINISHED", program.agent.updates[-1]
    return (program.sandbox / f".logs/{name}/0/stdout").read_text().strip()


@pytest.mark.parametrize(
    ("role", "missing", "seen"),
    [
        ("www-data", "", "0077 covered"),
        ("daemon", "", "0022 covered"),
        pytest.param("root", "", "0022 covered all bus", marks=pytest.mark.beyond_core),
        pytest.param("www-data", "separated", "0022 covered all bus", marks=pytest.mark.beyond_core),
    ],
)
def test_processes_checks_and_final_processes_see_the_same(start, open_path, role, missing, seen):
    if missing:
        (open_path / "roles" / missing).unlink()
    check = {"health_checker": {"shell": {"shell_command": f'({LOOK}) >"$HOME/new"; mv "$HOME/new" "$HOME/checked"'}}}
    program = start(
        role,
        {"name": "p", "cmdline": f"{LOOK}; {WAIT.format('checked')}"},
        {"name": "last", "cmdline": LOOK, "final": True},
        health_check_config={**check, "initial_interval_secs": 0, "interval_secs": 100, "timeout_secs": 50},
    )
    assert [finish(program), finish(program, "last"), (program.sandbox / "checked").read_text().strip()] == [seen] * 3
    assert (open_path / "checkpoints/own-umask").exists() == seen.startswith("0077")


@pytest.mark.slow
def test_a_task_in_an_image_sees_no_more(start, open_path):
    save(open_path / "shelf/web:7.tar", "/bin/bash")
    flags = ["--images", f"--image-registry={open_path}/shelf", f"--image-directory={open_path}/images"]
    image = {"image": {"name": "web", "tag": "7"}}
    assert finish(start("www-data", {"name": "p", "cmdline": LOOK}, flags=flags, container=image)) == "0077 covered"


@pytest.mark.beyond_core
def test_a_task_follows_the_mounts_of_the_machine_and_changes_none(start):
    script = f"touch ready; {WAIT.format('go')}; echo /run/*/file; grep -c /run/early /proc/mounts; true"
    program = start("www-data", {"name": "p", "cmdline": script})
    until("it runs", (program.sandbox / "ready").exists)
    on_machine = (
        "umount /run/early; mount -t tmpfs tmpfs /run/late; touch /run/late/file; "
        "test -e /run/dbus/system_bus_socket; ! grep hidepid=ptraceable /proc/mounts"
    )
    subprocess.run(["nsenter", f"--target={program.pid}", "--mount", "sh", "-ec", on_machine], check=True)
    (program.sandbox / "go").touch()
    assert finish(program).split() == ["/run/late/file", "0"]


@pytest.mark.parametrize("missing", ["sys_admin", "sys_ptrace"])
def test_a_task_does_not_start_without_the_protection(start, missing):
    program = start("daemon", {"name": "p", "cmdline": "true"}, before=["setpriv", f"--bounding-set=-{missing}"])
    program.wait(60)
    assert program.agent.states() == ["TASK_STARTING", "TASK_FAILED"]
    assert "set mesos_slave_separate_roles to false" in program.agent.updates[-1]["message"]
    assert not program.sandbox.exists()
