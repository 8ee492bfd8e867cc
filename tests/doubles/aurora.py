# SPDX-License-Identifier: GPL-3.0-or-later
"""An Aurora scheduler as far as jobs are created at it, and one that says again what a real one has said."""

from __future__ import annotations

import contextlib
import http.server
import threading
from collections.abc import Callable, Iterator

from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire

Answer = Callable[[str, dict], tuple[int, bytes]]


class Declined(Exception):
    pass


class Scheduler:
    """Keeps jobs, whose tasks run at once but those of jobs in `waiting`, and takes no job of `unwanted`."""

    def __init__(self) -> None:
        self.jobs: dict[str, dict] = {}
        self.tasks: dict[tuple[str, int], dict] = {}
        self.quotas: dict[str, list[dict]] = {}
        self.waiting: set[str] = set()
        self.unwanted: set[str] = set()
        self.changes: list[str] = []

    def __call__(self, call: str, arguments: dict) -> tuple[int, bytes]:
        try:
            result = getattr(self, call)(**arguments)
            said = {"responseCode": "OK", "result": result, "details": []}
        except Declined as error:
            said = {"responseCode": "INVALID_REQUEST", "details": [{"message": str(error)}]}
        return 200, wire.pack(wire.Message(call, wire.ANSWER, 0, {"success": said}), wire.JSON)

    def populateJobConfig(self, description: dict) -> dict:
        if description["key"]["name"] in self.unwanted:
            raise Declined("Docker containers are not allowed")
        return {"populateJobResult": {"taskConfig": description["taskConfig"]}}

    def getTierConfigs(self) -> dict:
        tiers = {"preemptible": ("true", "false"), "preferred": ("false", "false"), "revocable": ("true", "true")}
        settings = {name: dict(zip(("preemptible", "revocable"), both, strict=False)) for name, both in tiers.items()}
        found = [{"name": name, "settings": both} for name, both in settings.items()]
        return {"getTierConfigResult": {"defaultTierName": "preemptible", "tiers": found}}

    def createJob(self, description: dict) -> None:
        key = description["key"]
        if key["name"] in self.jobs:
            raise Declined(f"Job {key['name']} already exists")
        self.changes.append(f"createJob {key['name']}")
        self.jobs[key["name"]] = description
        for instance in range(description["instanceCount"]):
            status = "PENDING" if key["name"] in self.waiting else "RUNNING"
            assigned = {
                "taskId": f"{key['name']}-{instance}",
                "instanceId": instance,
                "task": description["taskConfig"],
            }
            self.tasks[key["name"], instance] = {
                "assignedTask": assigned,
                "status": status,
                "taskEvents": [{"timestamp": 1, "status": status}],
            }

    def scheduleCronJob(self, description: dict) -> None:
        self.changes.append(f"scheduleCronJob {description['key']['name']}")
        self.jobs[description["key"]["name"]] = description

    def killTasks(self, job: dict, instances: list[int], message: str) -> None:
        self.changes.append(f"killTasks {job['name']} {sorted(instances)}")
        for instance in instances:
            self.tasks[job["name"], instance]["status"] = "KILLED"

    def setQuota(self, ownerRole: str, quota: dict) -> None:
        self.changes.append(f"setQuota {ownerRole}")
        self.quotas[ownerRole] = quota["resources"]

    def getQuota(self, ownerRole: str) -> dict:
        return {
            "getQuotaResult": {"quota": {"resources": self.quotas.get(ownerRole, [{"numCpus": 0.0}, {"ramMb": 0}])}}
        }

    def performBackup(self) -> None:
        self.changes.append("performBackup")

    def getJobs(self, ownerRole: str | None = None) -> dict:
        """An empty role is one, which has no jobs."""
        found = [job for job in self.jobs.values() if ownerRole in (None, job["key"]["role"])]
        return {"getJobsResult": {"configs": found}}

    def getTasksWithoutConfigs(self, query: dict) -> dict:
        return {"scheduleStatusResult": {"tasks": [*self.tasks.values()]}}

    def getPendingReason(self, query: dict) -> dict:
        waits = [task["assignedTask"]["taskId"] for task in self.tasks.values() if task["status"] == "PENDING"]
        return {
            "getPendingReasonResult": {"reasons": [{"taskId": name, "reason": "Insufficient: CPU"} for name in waits]}
        }


@contextlib.contextmanager
def serving(answer: Answer) -> Iterator[int]:
    """Have a scheduler answer at /api of a port of this computer. GET says that it leads."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def send(self, status: int, body: bytes) -> None:
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_GET(self) -> None:
            self.send(200, b"{}")

        def do_POST(self) -> None:
            call = wire.unpack(self.rfile.read(int(self.headers["Content-Length"])), wire.JSON)
            self.send(*answer(call.name, call.values))

        def log_message(self, *_args: object) -> None:
            pass

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    try:
        yield server.server_address[1]
    finally:
        server.shutdown()
        server.server_close()
