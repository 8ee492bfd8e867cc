# SPDX-License-Identifier: GPL-3.0-or-later
"""Instances and clients for the load balancer of balancer.py."""

from __future__ import annotations

import contextlib
import http.client
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from balancer import Balancer, request, until

ROUTES = {
    "shop.example.org": "www/prod/shop",
    "shop.example.org/api": {"job": "www/prod/api", "port": "http"},
    "*/static": "www/prod/shop",
    "*": "www/prod/rest",
    "new.example.org": {"job": "www/prod/new", "health": "/health"},
    "empty.example.org": "www/prod/never",
}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def respond(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path != "/health":
            self.server.requests.append(self.path)
            if self.server.dies:
                self.close_connection = True
                return
            self.server.peers.add(self.client_address)
        elif self.server.wants_https and self.headers.get("X-Forwarded-Proto") != "https":
            self.wfile.write(b"HTTP/1.1 301 Moved\r\nLocation: https://a/health\r\nContent-Length: 0\r\n\r\n")
            return
        time.sleep(self.server.delay)
        if self.path == "/pause":
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\na")
            self.wfile.flush()
            time.sleep(3)
            self.wfile.write(b"b")
            return
        if self.path.startswith("/slow"):
            time.sleep(30)
        if self.path == "/idle":  # as if the connection's idle time ended just now
            self.close_connection = hasattr(self, "used")
            self.used = True
            if self.close_connection:
                return
        if self.headers.get("Upgrade"):
            self.wfile.write(b"HTTP/1.1 101 OK\r\nConnection: upgrade\r\nUpgrade: websocket\r\n")
            self.wfile.write(b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n")  # RFC 6455's example
            self.wfile.flush()
            self.connection.sendall(self.rfile.readline())
            return
        body = json.dumps({"name": self.server.name, "path": self.path, "headers": self.headers.items()}).encode()
        self.send_response(self.server.status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = respond

    def log_message(self, *_args):
        pass


class Instance(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, name, status=200):
        super().__init__(("127.0.0.1", 0), Handler)
        self.name, self.status, self.requests, self.dies = name, status, [], False
        self.peers, self.wants_https, self.delay = set(), False, 0
        self.label = f"127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(5,), daemon=True).start()

    def handle_error(self, *_args):
        """HAProxy resets the connection of a health check."""


@contextlib.contextmanager
def serving(base):
    """Yield a balancer with ROUTES, and with one instance each of shop, api and rest."""
    with contextlib.closing(Balancer(base)) as balancer:
        balancer.start_zookeeper()
        balancer.instances = {name: Instance(name) for name in ("shop", "api", "rest")}
        for name in ("shop", "rest"):
            balancer.announce(f"www/prod/{name}", balancer.instances[name].server_port)
        balancer.announce("www/prod/api", 0, http=balancer.instances["api"].server_port)
        balancer.configure(ROUTES)
        balancer.start_haproxy()
        balancer.start_watcher()
        until("the balancer is ready", balancer.is_ready)
        yield balancer


@contextlib.contextmanager
def configured(balancer, routes=None, **values):
    balancer.configure(ROUTES if routes is None else routes, **values)
    balancer.reload()
    try:
        yield
    finally:
        balancer.configure(ROUTES)
        balancer.reload()
        until("the balancer is ready", balancer.is_ready)


@contextlib.contextmanager
def announced(balancer, job, instance, state="UP"):
    node = balancer.announce(job, instance.server_port)
    until(f"the instance is {state}", lambda: balancer.servers().get(instance.label) == state)
    try:
        yield
    finally:
        balancer.zk.delete(node)
        until("the instance is gone", lambda: instance.label not in balancer.servers())


@contextlib.contextmanager
def clients(balancer, host="shop.example.org"):
    """Send GET and POST over kept connections, and fail if a request fails. Yields the names of the instances that answered."""
    names, failures, done = [], [], threading.Event()

    def send(method):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60)) as connection:
            while not done.wait(0.005):
                try:
                    connection.request(method, "/", b"x" if method == "POST" else None, {"Host": host})
                    names.append(json.load(connection.getresponse())["name"])
                except (OSError, ValueError, http.client.HTTPException) as error:
                    failures.append(error)
                    connection.close()

    threads = [threading.Thread(target=send, args=(method,)) for method in ("GET", "POST")]
    for thread in threads:
        thread.start()
    try:
        until("a request is answered", lambda: names)
        yield names
    finally:
        done.set()
        for thread in threads:
            thread.join()
    assert not failures


def ask(balancer, host, path="/", **headers):
    return json.loads(request(balancer.port, path, Host=host, **headers)[1])
