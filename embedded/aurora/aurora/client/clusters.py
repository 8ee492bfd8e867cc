# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a cluster's leading scheduler is, and how to log in there: clusters.json, ZooKeeper, ~/.netrc."""

import http.client
import io
import json
import logging
import netrc
import os
import re
import ssl
import urllib.parse
from pathlib import Path
from typing import Any

from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

from ..common import mesos, zookeeper
from ..common.text import read_text
from .exit_codes import BAD_CONFIG, BAD_PARAMETER, NETWORK, Exit


def clusters() -> dict[str, dict[str, Any]]:
    """name -> entry of clusters.json; the user's own file goes before the machine's."""
    known: dict[str, dict[str, Any]] = {}
    for directory in (os.environ.get("AURORA_CONFIG_ROOT", "/etc/aurora"), Path.home() / ".aurora"):
        path = Path(directory, "clusters.json")
        try:
            entries = json.loads(read_text(path)) if path.exists() else []
            entries = entries.values() if isinstance(entries, dict) else entries
            known.update({entry["name"].strip(): entry for entry in entries if entry.get("name")})
        except (OSError, ValueError, TypeError, AttributeError) as error:
            raise Exit(BAD_CONFIG, f"{path} is not a valid cluster list: {error}") from None
    return known


def entry_of(name: str) -> dict[str, Any]:
    if entry := (known := clusters()).get(name):
        return entry
    raise Exit(
        BAD_PARAMETER,
        f"Unknown cluster {name}; clusters defined in clusters.json: {', '.join(sorted(known)) or 'none'}",
    )


def find_scheduler(name: str) -> str:
    """The URL of a cluster's leading scheduler. ConnectionRefusedError means that one is being elected."""
    entry = entry_of(name)
    if entry.get("auth_mechanism") == "KERBEROS":  # others, as upstream, mean what ~/.netrc has
        text = "This client does not support Kerberos. Enable password authentication on the scheduler"
        how = "(-http_authentication_mechanism=BASIC), add your credentials to ~/.netrc, and remove auth_mechanism"
        raise Exit(BAD_CONFIG, f"Cluster {name} has auth_mechanism KERBEROS in clusters.json. {text} {how}")
    given = map(entry.get, ("scheduler_uri", "zk", "scheduler_zk_path"))
    uri, servers, path = (text.strip() if isinstance(text, str) else "" for text in given)
    if found := re.match(r"https?://[^/]+", uri):
        return found[0]
    listed = re.findall(r"[^\s,;]+", servers)
    port = str(entry.get("zk_port", 2181)).removesuffix(".0")  # as some programs write numbers
    hosts = ",".join(host if ":" in host else f"{host}:{port}" for host in listed)
    if not listed or not path:
        text = (
            "in clusters.json must set either zk (HOST,HOST) and scheduler_zk_path, or scheduler_uri (http://HOST:PORT)"
        )
        raise Exit(BAD_CONFIG, f"Cluster {name} {text}")
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    try:
        zk = zookeeper.connect(hosts, wait=5)
        leader, waiting = zookeeper.leader(zk, path), zk.exists(path) and zk.get_children(path)
        zk.stop()
    except (KazooTimeoutError, KazooException, ValueError):
        raise Exit(NETWORK, f"No scheduler found: ZooKeeper at {hosts} is not responding") from None
    if leader:
        return leader
    text = f"No scheduler found: no leader is registered at {path} in ZooKeeper ({hosts}). The scheduler may be using a different -serverset_path"
    raise ConnectionRefusedError(text) if waiting else Exit(NETWORK, text)


def normalize_host(name: str) -> str:
    """Return a host name in the form for comparisons: DNS ignores case and a final dot."""
    return name.lower().removesuffix(".")


def homes(name: str, url: str, address: str) -> str:
    """Where clusters.json knows the scheduler, if not at the address it was reached at. Tunnels may end on this computer."""
    known = clusters().get(name, {}).get("scheduler_addresses")
    known = {normalize_host(host): own for host, own in known.items()} if isinstance(known, dict) else {}
    own = known.get(normalize_host(urllib.parse.urlsplit(url).hostname or ""))
    if not isinstance(own, list) or address in own or address.startswith("127."):
        return ""
    return " or ".join(map(str, own))


class Logins(netrc.netrc):
    """~/.netrc from its text: lines that begin with # are comments, whatever follows."""

    def __init__(self, text: str, path: Path) -> None:
        self.hosts: dict[str, Any] = {}
        self.macros: dict[str, Any] = {}
        lines = ("" if line.lstrip().startswith("#") else line for line in text.split("\n"))
        self._parse(str(path), io.StringIO("\n".join(lines)), False)  # type: ignore[attr-defined]
        # The first of several spellings wins, but an entry in lower case goes before the others.
        for host in [*self.hosts]:
            self.hosts.setdefault(normalize_host(host), self.hosts[host])


def login(host: str | None) -> tuple[str, str] | None:
    """(user, password) that ~/.netrc has for this host. A mistake there matters only to hosts that it may be about."""
    path, text, odd = Path(os.environ.get("NETRC") or Path.home() / ".netrc"), "", ""
    host = normalize_host(host or "")
    try:
        try:
            text = read_text(path) if path.exists() else ""
        except ValueError as error:
            text, odd = path.read_text("latin-1"), f": {error}"
        found = Logins(text.replace("\xa0", " "), path).authenticators(host)  # as web pages have blanks
        if odd and found and not f"{found[0]}{found[2]}".isascii():
            raise Exit(BAD_CONFIG, f"Cannot read {path}{odd}")
        return (found[0], found[2] or "") if found else None
    except (netrc.NetrcParseError, OSError) as error:  # whose text may show a password
        if text and not {host, "default"} & {*map(normalize_host, text.split())}:
            return None
        where = (
            f"{path}: syntax error on line {error.lineno}" if isinstance(error, netrc.NetrcParseError) else str(path)
        )
        raise Exit(BAD_CONFIG, f"Cannot read {where}") from None


def connect(url: str) -> tuple[http.client.HTTPConnection, dict[str, str]]:
    """(a connection, the headers for it). Passwords and CAs are where upstream's client has them."""
    where, authority = urllib.parse.urlsplit(url), os.environ.get("REQUESTS_CA_BUNDLE")
    found = login(where.hostname)
    try:
        context = ssl.create_default_context(cafile=authority) if where.scheme == "https" else None
    except (OSError, ValueError):
        raise Exit(BAD_CONFIG, f"Cannot read the CA bundle {authority} (REQUESTS_CA_BUNDLE)") from None
    return mesos.connect(where.netloc, context, timeout=5), {"Authorization": mesos.basic(*found)} if found else {}
