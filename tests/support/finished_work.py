# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup during a batch, its restore, and `jobs` afterwards: no work runs twice, with either scheduler."""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path

from leaders import wait_for

PREFIX = "www-data/test"
JOBS = """
def job(name, gate, **more):
    line = 'echo %s-{{mesos.instance}} >>/var/tmp/batch/runs; until [ -e /var/tmp/batch/%s ]; do sleep 1; done' % (name, gate)
    task = Task(processes=[Process(name='run', cmdline=line)], resources=Resources(cpu=0.01, ram=32 * MB, disk=16 * MB))
    return Job(cluster='example', role='www-data', environment='test', name=name, task=task, **more)

parts = job('parts', 'go', instances=5, constraints={'host': 'limit:1'})
long, migrate, total = job('long', 'never'), job('migrate', 'go'), job('total', 'go', after=['parts', 'migrate'])
stuck = job('stuck', 'go', constraints={'host': 'nowhere'})
"""


def check_restore_of_batch(scenario, directory: Path) -> None:
    """The machine `one` has the clients and is a member. The restore is interrupted when only its record knows the results."""
    clients = scenario.machine("one")

    def run_everywhere(command):
        return [line for name in scenario.addresses for line in scenario.machine(name).check_output(command).split()]

    def play(playbook, status=0, **variables):
        run = scenario.play(f"playbooks/{playbook}.yml", variables=variables, timeout=3600)
        assert run.status == status, run.said
        return run

    def deploy(names, **options):
        (directory / "jobs").mkdir(exist_ok=True)
        (directory / "jobs/batch.aurora").write_text(f"{JOBS}jobs = [{names}]\n")
        play("jobs", jobs_from=str(directory / "jobs"), **options)

    def list_active(name):
        jobs = json.loads(clients.run(f"aurora job status --write-json example/{PREFIX}/{name}").stdout or "[]")
        return [task["assignedTask"]["taskId"] for job in jobs if isinstance(job, dict) for task in job["active"]]

    run_everywhere(
        "rm -rf /var/tmp/batch; install -d -m 777 /var/tmp/batch; install -m 666 /dev/null /var/tmp/batch/runs"
    )
    deploy("parts, long", jobs_timeout=20, status=2)  # it records the start, and gives up on the queue
    wait_for("running tasks", lambda: {"long-0"} < set(run_everywhere("cat /var/tmp/batch/runs")))
    stuck = f"{JOBS}jobs = [stuck]\n"
    clients.check_output(f"printf %%s %s >stuck.aurora && aurora job create example/{PREFIX}/stuck stuck.aurora", stuck)
    play("backup", backup_directory=str(directory / "backups"))
    [backup] = (directory / "backups").iterdir()
    files = {path: path.read_bytes() for path in backup.iterdir()}
    run_everywhere("touch /var/tmp/batch/go")
    deploy("migrate")
    wait_for("the end of the batch", lambda: not list_active("parts") + list_active("migrate"), 900)
    [long] = list_active("long")

    confirmed = {"aurora_cluster_confirm": "example"}
    options = {"restore_from": str(backup), "restore_over_tasks": True, **confirmed}
    refused = play("restore", status=2, **options)
    assert (f"that no agent runs: {PREFIX}/stuck 0. " in refused.words, refused.changes) == (True, {}), refused.said
    options["restore_start_unfinished"] = False
    step = "Start the unchanged ZooKeeper servers and agents"  # skipped if a member's settings change
    scenario.cut(step, "playbooks/restore.yml", variables=options, ANSIBLE_DISPLAY_SKIPPED_HOSTS="true")
    play("restore", restore_from="one", **confirmed)
    assert [list_active(name) for name in ("parts", "stuck", "long")] == [[], [], [long]]
    assert {path: path.read_bytes() for path in backup.iterdir()} == files

    deploy("parts, long, migrate, total")
    wait_for("the end of the last step", lambda: not list_active("total"))
    once = ["long-0", "migrate-0", "total-0", *(f"parts-{number}" for number in range(5))]
    assert Counter(run_everywhere("cat /var/tmp/batch/runs")) == Counter(once)
    clients.check_output(f"aurora job killall --no-batching example/{PREFIX}/long")
