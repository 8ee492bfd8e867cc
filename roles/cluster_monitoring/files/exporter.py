# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Answers http://127.0.0.1:PORT/?target=URL with the figures of that page of Mesos or Aurora, or of ZooKeeper, for Prometheus.

Started with the port, and with the file of Prometheus' targets: only these get to see the cluster's login.
A target with one of job_metrics.PATHS gives metrics about single jobs. /tasks lists the tasks that announce a port named metrics.
"""

from __future__ import annotations

import contextlib
import functools
import json
import logging
import os
import re
import socket
import ssl
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import fetch  # plugins/module_utils/_look/fetch.py, which the role puts beside this file
from announcements.reader import load_logins
from announcements.targets import find_targets
from job_metrics import PATHS, Sample, read_samples
from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, generate_latest
from prometheus_client.core import Metric, UntypedMetricFamily

TIMEOUT = 8  # seconds; Prometheus waits for ten
CERTIFICATE_PERIOD = 300  # seconds between two readings of a daemon's certificate
EXPIRED = 10  # OpenSSL's X509_V_ERR_CERT_HAS_EXPIRED
# What ZooKeeper tells without leave, in its words, and how mntr calls it.
SRVR = {
    "Latency min/avg/max": ("zk_min_latency", "zk_avg_latency", "zk_max_latency"),
    "Received": ("zk_packets_received",),
    "Sent": ("zk_packets_sent",),
    "Connections": ("zk_num_alive_connections",),
    "Outstanding": ("zk_outstanding_requests",),
    "Node count": ("zk_znode_count",),
}


def figure(value: object) -> float | None:
    """Return the number that a page tells, which may be text; None for other values."""
    if isinstance(value, bool) or not isinstance(value, (int, float, str)):
        return None
    try:
        return float(value)
    except ValueError:
        return None


def command(host: str, port: int, word: str) -> str:
    """Return ZooKeeper's answer to a command of four letters."""
    with socket.create_connection((host, port), TIMEOUT) as connection:
        connection.sendall(word.encode())
        answer = b""
        while chunk := connection.recv(65536):
            answer += chunk
    return answer.decode("utf-8", "replace")


def zookeeper(host: str, port: int) -> dict[str, object]:
    """Return all figures of a server that allows mntr, and the most important ones of any other."""
    rows = [line.partition("\t") for line in command(host, port, "mntr").splitlines()]
    figures: dict[str, object] = {name: value for name, tab, value in rows if tab}
    if not figures:
        told = dict(line.split(": ", 1) for line in command(host, port, "srvr").splitlines() if ": " in line)
        for words, names in SRVR.items():
            figures.update(zip(names, told.get(words, "").split("/"), strict=False))
        figures["zk_server_state"] = told.get("Mode")
    if not figures.get("zk_server_state"):
        raise ValueError("the target is not serving requests: it has no quorum, or is not a ZooKeeper server")
    return {**figures, "zk_leads": int(figures["zk_server_state"] in ("leader", "standalone"))}


@functools.lru_cache(maxsize=4096)
def read_certificate(host: str, port: int, authority: str, _period: int) -> dict[str, object]:
    """Return when the certificate that a daemon presents expires, and when the authority expires."""
    context = ssl.create_default_context(cafile=authority)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # Python 3.13 would refuse certificates that the daemons accept
    with (
        socket.create_connection((host, port), TIMEOUT) as plain,
        context.wrap_socket(plain, server_hostname=host) as tls,
    ):
        start, end = (ssl.cert_time_to_seconds(tls.getpeercert()[name]) for name in ("notBefore", "notAfter"))
    authorities = [ssl.cert_time_to_seconds(one["notAfter"]) for one in context.get_ca_certs()]
    return {
        "certificate_expiry_seconds": end,
        "certificate_lifetime_seconds": end - start,
        "authority_expiry_seconds": min(authorities, default=None),
    }


def page(url: str, known: bool) -> dict[str, object]:
    """Return what a page of Mesos or Aurora tells. known: whether it may see the cluster's login."""
    parts = urlsplit(url)
    if known:
        port = parts.port or (443 if parts.scheme == "https" else 80)
        # An observer speaks plainly on its own machine only.
        login = {**fetch.credentials(), "plain_ports": [port] if parts.scheme == "http" else []}
        path = f"{parts.path or '/'}{'?' if parts.query else ''}{parts.query}"
        try:
            status, body = fetch.fetch(parts.hostname or "", port, path, TIMEOUT, known=login)
        except urllib.error.URLError as error:
            if getattr(error.reason, "verify_code", None) != EXPIRED:
                raise
            return {"certificate_expired": 1}  # no rule can read the reason of a failed scrape
    else:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=TIMEOUT) as answer:
            status, body = answer.status, answer.read()
    if status != 200:
        raise ValueError(f"the target returned HTTP {status}")
    figures = json.loads(body)
    if not isinstance(figures, dict):
        raise ValueError("the response is not a JSON object")
    if known and parts.scheme == "https" and login.get("authority"):
        # While a cluster is being secured, a daemon may not speak TLS yet.
        with contextlib.suppress(OSError):
            period = int(time.time() // CERTIFICATE_PERIOD)
            figures.update(read_certificate(parts.hostname, port, login["authority"], period))
    return figures


def figures_of(url: str, known: bool) -> dict[str, object]:
    """Return what the daemon at an address tells; ValueError or OSError with the reason if it tells nothing."""
    parts = urlsplit(url)
    if parts.scheme == "telnet" and parts.hostname:
        return zookeeper(parts.hostname, parts.port or 2181)
    if parts.scheme in ("http", "https") and parts.hostname:
        return page(url, known)
    raise ValueError("target must be the http://, https:// or telnet:// address of a daemon")


class Figures:
    """Numbers in the form that prometheus_client writes. Other characters of their names become underscores."""

    def __init__(self, told: dict[str, object]) -> None:
        self.numbers: dict[str, float] = {}
        for name, value in told.items():
            if (number := figure(value)) is not None:
                self.numbers.setdefault(re.sub(r"^(?=\d)|[^a-zA-Z0-9_:]", "_", name), number)

    def collect(self) -> Iterator[UntypedMetricFamily]:
        for name, number in self.numbers.items():
            yield UntypedMetricFamily(name, "", value=number)


class LabelledFigures:
    def __init__(self, samples: list[Sample]) -> None:
        self.families = {name: Metric(name, "", "unknown") for name in {name for name, _labels, _value in samples}}
        for name, labels, value in samples:
            self.families[name].add_sample(name, labels, value)

    def collect(self) -> Iterator[Metric]:
        yield from self.families.values()


def ask_target(url: str, known: bool) -> Figures | LabelledFigures:
    if known and urlsplit(url).path in PATHS:
        return LabelledFigures(read_samples(url))
    found = Figures(figures_of(url, known))
    if not found.numbers:
        raise ValueError("the response contains no metrics")
    return found


@functools.lru_cache(maxsize=1)
def urls_in(path: Path, _changed: int) -> frozenset[str]:
    """Return the URLs in the file of Prometheus' targets, which is read again when it has changed."""
    groups = json.loads(path.read_text(encoding="utf-8"))
    return frozenset(group["labels"].get("__param_target", "") for group in groups)


class Exporter(BaseHTTPRequestHandler):
    targets: Path

    def do_GET(self) -> None:
        url = parse_qs(urlsplit(self.path).query).get("target", [""])[0]
        registry = CollectorRegistry(auto_describe=False)
        try:
            if self.path == "/tasks":  # after an error, Prometheus keeps the last list
                url = os.environ.get("ANNOUNCER_ENSEMBLE", "")
                login = os.environ.get("ANNOUNCER_LOGIN")
                targets = find_targets(
                    url, os.environ.get("ANNOUNCER_PATH", ""), load_logins(Path(login)) if login else []
                )
                kind, body = "application/json", json.dumps(targets).encode()
            else:
                registry.register(ask_target(url, url in urls_in(self.targets, self.targets.stat().st_mtime_ns)))
                kind, body = CONTENT_TYPE_LATEST, generate_latest(registry)
        except (OSError, ValueError, HTTPException) as error:
            self.send_error(502, re.sub(r"[^ -~]+", " ", f"{url}: {getattr(error, 'reason', error)}")[:500])
            return
        self.send_response(200)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Write nothing: Prometheus shows the reason of each target that does not answer."""


class Server(ThreadingHTTPServer):
    request_queue_size = 1024  # Prometheus may ask for hundreds of agents at once
    daemon_threads = True


if __name__ == "__main__":
    logging.basicConfig(format="%(message)s")
    logging.getLogger("kazoo").setLevel(logging.ERROR)  # it logs each attempt to connect
    Exporter.targets = Path(sys.argv[2])
    Server(("127.0.0.1", int(sys.argv[1])), Exporter).serve_forever()
