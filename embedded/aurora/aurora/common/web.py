# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler's and the observer's HTTP servers share."""

import contextlib
import functools
import http.server
import importlib.resources
import json
import logging
import re
import socket
import time
import urllib.parse

import jinja2

log = logging.getLogger("http")
LIMIT = 4 * 1024 * 1024  # of a request's body
TOO_LARGE = f"Request body too large: the limit is {LIMIT} bytes"
PATIENCE = 5  # seconds for whoever sends more
# After "Cancel", a browser may ask again without the rejected login.
NO_LOGIN = "Wrong name or password, or no login. Reload the page to log in"
HTML = "text/html; charset=utf-8"


def templates(package):
    """The pages of a program, and what the pages of all have in common."""
    sources = {}  # read now, because an upgrade replaces the archive under the running program
    for name in (__package__, package):
        for file in (importlib.resources.files(name) / "templates").iterdir():
            sources[file.name] = file.read_text(encoding="utf-8")
    found = jinja2.Environment(autoescape=True, loader=jinja2.DictLoader(sources))
    found.filters["urlencode"] = functools.partial(urllib.parse.quote, errors="surrogateescape")  # as names of files
    found.filters["time"] = lambda seconds: time.strftime("%F %T", time.gmtime(seconds)) if seconds else ""
    found.filters["size"] = describe_size
    return found


def describe_size(size: float) -> str:
    """Return a number of bytes in the units of job files."""
    for unit in ("bytes", "KB", "MB", "GB", "TB"):
        if size < 1024 or unit == "TB":
            break
        size /= 1024
    return f"{round(size, 1 if size < 100 else 0):.10g} {unit}"


class Problem(Exception):
    """An answer other than 200: its status, a sentence, the path of a page that helps, headers."""

    def __init__(self, status, sentence, back="", **headers):
        super().__init__(sentence)
        self.status, self.back, self.headers = status, back, headers


class Handler(http.server.BaseHTTPRequestHandler):
    """/NAME/A/B is answered by a subclass's method get_NAME(["A", "B"]) or post_NAME, which calls a send method."""

    server: "Server"
    home = ""  # what / means
    templates = None  # the program's
    timeout = 30
    server_version, sys_version = "aurora-embedded", ""

    def do_GET(self):
        path, verb = re.sub(r"[?#].*", "", self.path), "post" if self.command == "POST" else "get"
        given = [urllib.parse.unquote(part, errors="surrogateescape") for part in path.split("/") if part]
        head, *parts = given or [self.home]
        try:
            self.body = self.read()  # before any answer, which whoever is still sending would not read
            if not (page := getattr(self, f"{verb}_{head.replace('.', '_')}", None)):
                unknown = f"{self.command} /{head} is not supported by the embedded implementation"
                raise Problem(404, f"There is no page /{head}" if self.is_browser() else unknown, f"/{self.home}")
            self.check(head)
            page(parts)
        except Problem as problem:
            self.refuse(problem)
            if problem.status == 413:
                self.pass_over()
        except (ConnectionError, TimeoutError):
            self.close_connection = True
            log.info("%s disconnected", self.client_address[0])
        except Exception:
            log.exception("%s %s", self.command, self.path)
            self.server.errors += 1
            self.close_connection = True
            with contextlib.suppress(ConnectionError):  # the client may have given up meanwhile
                self.refuse(Problem(500, "Internal error; see the log for details."))

    do_HEAD = do_POST = do_GET

    def read(self):
        length = self.headers.get("Content-Length") or "0"
        if length != "0" or "Transfer-Encoding" in self.headers:
            self.close_connection = True  # an unread body must not pass for the next request
        if self.headers.get("Transfer-Encoding", "").lower() == "chunked":  # the proxy passes such a body on as it is
            return self.read_chunks()
        if not re.fullmatch("[0-9]{1,9}", length) or int(length) > LIMIT:
            raise Problem(413, TOO_LARGE)
        return self.rfile.read(int(length))

    def read_chunks(self) -> bytes:
        body = bytearray()
        while found := re.fullmatch(rb"([0-9a-fA-F]+)(;.*)?\r\n", self.rfile.readline(200)):
            size = int(found[1], 16)
            if len(body) + size > LIMIT:
                raise Problem(413, TOO_LARGE)
            body += self.rfile.read(size)
            self.rfile.readline(200)
            if not size:
                return bytes(body)
        raise Problem(400, "Malformed request: the chunked body is incomplete")

    def refuse(self, problem):
        if not self.is_browser():
            return self.send(problem.status, f"{problem}\n", **problem.headers)
        cause = NO_LOGIN if problem.status == 401 else problem
        shown = {"status": http.HTTPStatus(problem.status), "cause": cause, "back": problem.back}
        return self.send(problem.status, self.render("error.html", **shown), HTML, **problem.headers)

    def is_browser(self):
        return "text/html" in self.headers.get("Accept", "")

    def pass_over(self):
        """Read what is still being sent, for some seconds: a connection that is closed before would take the answer with it."""
        end = time.monotonic() + PATIENCE
        with contextlib.suppress(OSError):
            self.connection.settimeout(1)
            self.connection.shutdown(socket.SHUT_WR)
            while time.monotonic() < end and self.rfile.read1(LIMIT):
                pass

    def check(self, head):
        """Raises Problem where a page must not be shown now."""

    def send(self, status, body, kind="text/plain; charset=utf-8", **headers):
        data = body if isinstance(body, bytes) else body.encode(errors="replace")
        self.send_response(status)
        headers = {"Content-Type": kind, "Content-Length": str(len(data)), **headers}
        for name, value in {"X-Content-Type-Options": "nosniff", **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(data)

    def send_json(self, value):
        self.send(200, json.dumps(value, indent=1) + "\n", "application/json")

    def render(self, template, **values):
        return self.templates.get_template(template).render(**values)

    def send_page(self, template, **values):
        self.send(200, self.render(template, **values), HTML)

    def get_health(self, _parts):
        self.send(200, "OK")

    def get_vars(self, _parts):
        self.send(200, "".join(f"{name} {value}\n" for name, value in sorted(self.metrics().items())))

    def get_vars_json(self, _parts):
        self.send_json(self.metrics())

    def log_message(self, form, *args):
        log.debug(form, *args)


class Server(http.server.ThreadingHTTPServer):
    daemon_threads, request_queue_size, errors = True, 128, 0
    started = time.monotonic()

    def uptime(self):
        return round(time.monotonic() - self.started, 1)
