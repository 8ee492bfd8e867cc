# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/batch.md, on real daemons."""

import re
import subprocess

import pytest
from conftest import REPO, get, running_cluster, until

PAGE = (REPO / "docs/batch.md").read_text()


def find_blocks(language):
    return re.findall(rf"^```{language}\n(.*?)^```$", PAGE, re.DOTALL | re.MULTILINE)


def run_shell(cluster, script):
    environment = {**cluster.environment, "PATH": f"{cluster.root}/usr/bin:{cluster.environment['PATH']}"}
    command = ["bash", "-ec", script.replace("https://agent1:1338", f"http://127.0.0.3:{cluster.observer_port}")]
    return subprocess.run(command, cwd=cluster.base, env=environment, capture_output=True, text=True, check=False)


def check_page(cluster):
    observer = [f"--port={cluster.observer_port}", "--ip=127.0.0.3", f"--mesos-root={cluster.base}/agent"]
    cluster.spawn("observer", cluster.root / "usr/sbin/thermos_observer", *observer)
    [jobs], [script] = find_blocks("python"), find_blocks("bash")
    (cluster.base / "batch.aurora").write_text(jobs)
    (cluster.base / "nightly.sh").write_text(script)
    for commands in find_blocks("sh"):
        done = run_shell(cluster, commands)
        assert done.returncode == 0, commands + done.stderr
    assert [(cluster.base / name).read_text() for name in ("output.txt", "total.txt")] == ["total of 2026-03-03\n"] * 2
    assert cluster.aurora("task", "logs", "example/www-data/prod/parts-2026-03-02/3")[1] == "part 3 of 2026-03-02\n"

    shards = [task["taskEvents"] for task in cluster.tasks("example/www-data/prod/parts-2026-03-01", "inactive")]
    placed = sorted(event["timestamp"] for events in shards for event in events if event["status"] == "ASSIGNED")
    assert placed[2] >= min(events[-1]["timestamp"] for events in shards), "the third shard waits for a place"

    (cluster.base / "batch.aurora").write_text(
        jobs.replace("2h echo", "0.1 sleep 600 #").replace("instances=4", "instances=1")
    )
    assert run_shell(cluster, "sh nightly.sh late").returncode == 4
    attempts = cluster.tasks("example/www-data/prod/parts-late", "inactive")
    assert [task["status"] for task in attempts] == ["FAILED"] * 3
    assert cluster.tasks("example/www-data/prod/total-late", "inactive") == []


def test_the_page_is_short():
    assert len(PAGE.split()) <= 600


@pytest.mark.slow
def test_the_commands_do_what_the_page_says(installed):
    with running_cluster(installed) as cluster:
        url = cluster.start_scheduler("only", "127.0.0.1")
        until("it leads", lambda: get(f"{url}/leaderhealth")[0] == 200, 300)
        check_page(cluster)
