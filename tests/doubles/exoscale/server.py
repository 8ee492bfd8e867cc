# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP side: one path for each zone, /ZONE/v2/…, every request and answer checked against the vendor's description."""

from __future__ import annotations

import http.server
import importlib
import json
import re
import socketserver
import threading
from collections.abc import Callable
from urllib.parse import parse_qsl, urlsplit

from .catalogue import USERS, ZONES
from .cloud import HANDLERS, ApiError, Call, Cloud
from .description import Violation, check_answer, check_request
from .signature import authenticate

for module in ("access", "instances"):
    importlib.import_module(f".{module}", __package__)  # fills the table of operations

JSON = "application/json"
PATH = re.compile(r"/([a-z0-9-]+)/v2(/.*)")


class Server(socketserver.ThreadingTCPServer):
    """Answers for `cloud`.

    violations: what the description does not allow, of clients and of this double itself
    intercept: a function of (operation, call) that may answer instead: (status, content type, text), or be slow
    """

    daemon_threads = True
    request_queue_size = 128
    allow_reuse_address = True

    def __init__(self, address: tuple[str, int], cloud: Cloud) -> None:
        super().__init__(address, Handler)
        self.cloud = cloud
        self.violations: list[str] = []
        self.intercept: Callable | None = None
        self.url = f"http://{address[0]}:{self.server_address[1]}"

    def answer(self, method: str, target: str, header: str, body: bytes) -> tuple[int, str, str]:
        parts = urlsplit(target)
        query = dict(parse_qsl(parts.query, keep_blank_values=True))
        found = PATH.fullmatch(parts.path)
        if not found or found[1] not in ZONES:
            return 404, JSON, json.dumps({"message": "Not found"})
        zone, path = found.groups()
        try:
            if path == "/zone":
                self.cloud.calls["list-zones"] += 1
                document = {"zones": [{"name": name, "api-endpoint": f"{self.url}/{name}/v2"} for name in ZONES]}
                return 200, JSON, json.dumps(document)
            user = authenticate(header, method, parts.path, body, query, {user.key: user for user in USERS})
            asked = check_request(method, path, query, body)
            call = Call(self.cloud, zone, asked.path, asked.query, asked.body)
            if self.intercept and (instead := self.intercept(asked.operation, call)):
                return instead
            document = self.execute(asked.operation, user.reader, call)
            check_answer(method, path, document)
        except ApiError as error:
            return int(error.code), JSON, json.dumps(error.body())
        except Violation as violation:
            self.violations.append(str(violation))
            return 400, JSON, json.dumps({"message": str(violation)})
        return 200, JSON, json.dumps(document)

    def execute(self, operation: str, reader: bool, call: Call) -> dict:
        with self.cloud.lock:
            self.cloud.calls[operation] += 1
            if reader and not operation.startswith(("list-", "get-")):
                raise ApiError(403, f"Forbidden by role policy for compute: {operation}")
            if operation not in HANDLERS:
                raise ApiError(501, f"This double does not know {operation}")
            if fault := self.cloud.struck(operation, call.body.get("name"), "call"):
                raise ApiError(fault.code, fault.text)
            document = HANDLERS[operation](call)
            if operation != "get-operation":
                self.cloud.save()
            return document


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # head and body in one packet, which the other side acknowledges at once
    server: Server

    def respond(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        header = self.headers.get("Authorization", "")
        status, content_type, text = self.server.answer(self.command, self.path, header, body)
        data = text.encode()
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = do_DELETE = respond

    def log_message(self, *_arguments: object) -> None:
        """Requests hold keys and signatures."""


def serve(server: Server) -> threading.Thread:
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True)
    thread.start()
    return thread
