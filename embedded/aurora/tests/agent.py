# SPDX-License-Identifier: GPL-3.0-or-later
"""A stand-in for a Mesos agent: it hands one task to an executor, and notes what that reports. It needs Python alone."""

import base64
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Agent(BaseHTTPRequestHandler):
    """Launches self.server.task, or nothing; takes no update while self.server.recovering, and acknowledges none in self.server.lost."""

    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        server = self.server
        if body["type"] == "UPDATE":
            status = body["update"]["status"]
            self.send_response(503 if server.recovering else 202)
            self.send_header("Content-Length", "0")
            self.end_headers()
            if server.recovering:
                return
            server.updates.append(status)
            if status["state"] not in server.lost:
                acknowledged = {"task_id": status["task_id"], "uuid": status["uuid"]}
                server.send({"type": "ACKNOWLEDGED", "acknowledged": acknowledged})
            return
        self.send_response(200)
        self.send_header("Transfer-Encoding", "chunked")
        self.end_headers()
        server.stream = self.wfile
        server.send({"type": "SUBSCRIBED", "subscribed": {"agent_info": {"hostname": "h"}}})
        for event in server.first:
            server.send(event)
        if server.task:
            server.launched = time.time()
            server.send({"type": "LAUNCH", "launch": {"task": server.task}})
        server.over.wait()
        self.close_connection = True

    def log_message(self, *_arguments):
        pass


class AgentServer(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, task=None, first=(), context=None):
        """first: events that come before the task's; context: for TLS."""
        super().__init__(("127.0.0.1", 0), Agent)
        if context:
            self.socket = context.wrap_socket(self.socket, server_side=True)
        self.task, self.first, self.launched = task, first, 0.0
        self.updates, self.lost, self.stream, self.over = [], (), None, threading.Event()
        self.recovering, self.lock = False, threading.Lock()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def send(self, event):
        data = json.dumps(event).encode()
        record = str(len(data)).encode() + b"\n" + data
        with self.lock:
            self.stream.write(f"{len(record):x}\r\n".encode() + record + b"\r\n")
            self.stream.flush()

    def kill(self):
        self.send({"type": "KILL", "kill": {"task_id": self.task["task_id"]}})

    def states(self):
        return [status["state"] for status in self.updates]

    def close(self):
        self.over.set()
        self.shutdown()
        self.server_close()

    def environment(self, run):
        """What an agent tells an executor that is to work in this directory."""
        ids = {"MESOS_FRAMEWORK_ID": "f", "MESOS_EXECUTOR_ID": "e"}
        places = {"MESOS_SANDBOX": str(run), "MESOS_DIRECTORY": str(run)}
        return {**ids, **places, "MESOS_AGENT_ENDPOINT": f"127.0.0.1:{self.server_port}"}


def assign(said, role="www-data", ports=None, task_id="t", name="hello"):
    """A task as schedulers describe it; said: the job, as its file has it."""
    config = {
        "job": {"role": role, "environment": "prod", "name": name},
        "executorConfig": {"name": "AuroraExecutor", "data": json.dumps(said)},
    }
    if isinstance(said, dict) and said.get("service"):
        config["isService"] = True
    return {"taskId": task_id, "slaveHost": "h", "instanceId": 3, "assignedPorts": ports or {}, "task": config}


def launch(data, task_id="t", **more):
    """The task as the agent hands it over; data: bytes from the scheduler."""
    known = {"task_id": {"value": task_id}, "agent_id": {"value": "a"}, "name": "hello"}
    return {**known, "data": base64.b64encode(data).decode(), **more}
