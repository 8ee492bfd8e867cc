# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the jobs of tests/released/behaviour under an executor. To record a release, as root: released_tasks.py VERSION COMMIT"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml
from agent import AgentServer, assign, launch
from conftest import REPO, free_port, started, until
from test_executor import thrift
from test_job_files import described

PLACE = REPO / "tests/released/behaviour"
JOBS = PLACE / "tasks.aurora"
CASES = yaml.safe_load((PLACE / "cases.yml").read_text())
HOST = "127.0.0.3"
# No flag names these files, and 1.0.0 has no routes.
START = """
from aurora.executor import executor, settings
chosen = settings.parse()
files = {name: name for name in ("routes_file", "delay_file") if name in chosen.register._fields}
settings.parse = lambda: chosen._replace(register=chosen.register._replace(**files))
executor.main()
"""


def list_jobs(config):
    return [key.rpartition("/")[2] for key in config.names(str(JOBS), [])]


def read_job(config, name, file=JOBS):
    return json.loads(described(config, file, f"example/www-data/prod/{name}")["taskConfig"]["executorConfig"]["data"])


def run_job(job, source, ensemble, remedy):
    """Return the task's last state, and the size and the end of its last process's output."""
    name, last = job["name"], job["task"]["processes"][-1]
    job["health_check_config"]["health_checker"]["http"].update(remedy.get("check", {}))
    ports = remedy.get("routes", CASES.get(name, {}).get("routes", []))
    routes = {port: {"port": port, "protocol": "http", **remedy.get("route", {})} for port in ports}
    assigned = {**assign(job, ports={"http": free_port()}, name=name), "slaveHost": HOST}
    with tempfile.TemporaryDirectory() as run, contextlib.closing(AgentServer(launch(thrift(assigned)))) as agent:
        routed = {"jobs": {f"www-data/prod/{name}": routes}, "ready_timeout": 60, "finish_timeout": 60}
        Path(run, "routes_file").write_text(json.dumps(routed))
        command = ["/usr/bin/python3", "-c", START, f"--announcer-ensemble={ensemble}"]
        program = subprocess.Popen(
            command, cwd=run, env={"PATH": os.defpath, "PYTHONPATH": source, **agent.environment(run)}
        )

        def is_up():
            return job["service"] and "TASK_RUNNING" in agent.states() and Path(run, "sandbox/up").exists()

        try:
            until("it is up or has ended", lambda: is_up() or program.poll() is not None, 300)
            if program.poll() is None:
                agent.kill()
            program.wait(400)
        finally:
            program.terminate()
        log = Path(run, f"sandbox/.logs/{last['name']}/0/stdout")
        output = log.read_text() if log.exists() else ""
    return {"state": agent.states()[-1], "bytes": len(output), "done": output.endswith("done\n")}


def record_release(version, commit):
    from aurora.client.job_files import config

    jobs = {name: read_job(config, name) for name in list_jobs(config)}
    with tempfile.TemporaryDirectory() as tree, started(None, master=False) as cluster, ThreadPoolExecutor(4) as pool:
        archive = subprocess.check_output(["git", "archive", commit, "embedded/aurora", "plugins"], cwd=REPO)
        subprocess.run(["tar", "-x", "-C", tree], input=archive, check=True)
        runs = {
            name: pool.submit(run_job, job, f"{tree}/embedded/aurora", cluster.zk, {}) for name, job in jobs.items()
        }
        found = {name: run.result() for name, run in runs.items()}
    (PLACE / f"{version}.yml").write_text(yaml.safe_dump(found, default_flow_style=None, explicit_start=True))


if __name__ == "__main__":
    record_release(*sys.argv[1:])
