# SPDX-License-Identifier: GPL-3.0-or-later
"""Output that meets a full disk on the agent, with the real client, executor and observer."""

import json
import subprocess

import pytest
from conftest import until
from test_task_logs import GO, KEY, site  # noqa: F401 - a fixture

LOST = "The agent could not write all output of: process {} (No space left on device)."
# Each step waits for the test. The flood is larger than a pipe, so the executor has met the full disk before `done`.
FLOOD = f"echo begin; {GO.format('go')}; seq 500000 >&{{}}; : >done; {GO.format('end')}; echo end"

pytestmark = pytest.mark.system


@pytest.fixture
def disk(site):  # noqa: F811
    """The agent's work_dir, of 8 MB."""
    (path := site.base / "one.invalid").mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", path], check=True)
    site.observe()
    yield path
    subprocess.run(["umount", "--lazy", path], check=True)


def flood_full_disk(disk, task):
    until("the first line", lambda: any(path.read_text() for path in task.sandbox.glob(".logs/*/0/stdout")))
    with pytest.raises(OSError, match="No space left"):
        (disk / "filler").write_bytes(bytes(2**23))
    (task.sandbox / "go").touch()
    until("the flood", (task.sandbox / "done").exists)


def end(site, task):  # noqa: F811
    """Let the task end, tell the scheduler, and return the last status."""
    (task.sandbox / "end").touch()
    until("the end", lambda: task.agent.states()[-1] != "TASK_RUNNING")
    status = task.agent.updates[-1]
    with site.scheduler.changing():
        site.scheduler.update({name: status[name] for name in ("task_id", "state", "message")})
    return status["state"], status["message"]


def start_copy(site, script, stderr="2>&2"):  # noqa: F811
    site.create({"name": "web", "cmdline": "exec sleep 600"}, resources={"disk": 10**8})
    site.place()
    (site.base / "clusters.json").write_text(json.dumps([site.entry]))
    command = [site.installed / "usr/bin/aurora", "job", "run", KEY, "--", "sh", "-c", script]
    with open(site.base / "out", "wb") as out, open(site.base / "err", "wb") as err:
        client = site.spawn("sh", "-c", f'exec "$@" </dev/null {stderr}', "sh", *command, stdout=out, stderr=err)

    def is_waiting():
        with site.scheduler.changing():
            return site.scheduler.tasks("PENDING")

    until("the copy", is_waiting)
    return client, site.place()


@pytest.mark.parametrize(("handle", "stays_full"), [(1, False), (2, False), (1, True)])
def test_job_run_fails_and_is_not_repeated(site, disk, handle, stays_full):  # noqa: F811
    client, task = start_copy(site, FLOOD.format(handle))
    flood_full_disk(disk, task)
    if not stays_full:
        (disk / "filler").unlink()
    message = f"The command succeeded, but its output is incomplete. {LOST.format('aurora-run')}"
    assert end(site, task) == ("TASK_FAILED", message)
    assert (client.wait(100), message in site.read("err")) == (4, True)
    assert site.read().startswith("begin\n")


def test_job_run_fails_if_the_command_has_removed_its_output(site, disk):  # noqa: F811
    client, task = start_copy(site, "rm -r .logs; echo gone")
    assert end(site, task)[0] == "TASK_FINISHED"
    assert (client.wait(100), "its output is incomplete" in site.read("err")) == (4, True)


def test_job_run_keeps_a_closed_standard_error_out_of_the_output(site, disk):  # noqa: F811
    client, task = start_copy(site, "echo dump; echo noise >&2", stderr="2>&-")
    end(site, task)
    assert (client.wait(100), site.read()) == (0, "dump\n")


def test_another_task_goes_on_and_task_logs_has_a_note(site, disk):  # noqa: F811
    site.create({"name": "web", "cmdline": FLOOD.format(1)}, service=False, resources={"disk": 10**8})
    task = site.place()
    flood_full_disk(disk, task)
    (disk / "filler").unlink()
    until("the note", lambda: "process web: a part of stdout is missing" in site.logs("--tail=1")[2])
    assert site.logs("--stderr") == (0, "", "")
    assert end(site, task) == ("TASK_FINISHED", f"Task finished. {LOST.format('web')}")
