# SPDX-License-Identifier: GPL-3.0-or-later
"""Search for a mark with a login, through every reading call and page of either scheduler."""

from __future__ import annotations

import base64
import contextlib
import html
import http.client
import itertools
import json
import re
import ssl
import urllib.parse
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import replies, wire
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.structures import CALLS

EMBEDDED = Path(__file__).resolve().parents[2] / "embedded/aurora/aurora"
# Any other call of the protocol's table counts as reading, so a new call is searched too.
CHANGING = re.compile(
    r"(abort|add|commit|create|delete|deschedule|drain|end|force|kill|pause|perform|prune|pulse|replace|restart|resume"
    r"|rollback|schedule|set|slaDrain|stage|start|trigger|unload)[A-Z]|snapshot$"
)
UPSTREAM_PAGES = (
    *("", "agents", "apiclient/api.js", "contention", "cron", "graphdata", "graphview", "health", "leaderhealth"),
    *("maintenance", "mname", "offers", "pendingtasks", "quotas", "scheduler", "services", "slaves", "state"),
    *("structdump", "threads", "tiers", "updates", "utilization", "vars", "vars.json"),
)
# A filter that compares paths may not see these as the page that the server takes them for.
SPELLINGS = ("/{}/", "//{}", "/./{}", "/{};x", "/;x/{}", "/vars/../{}", "/assets/%2e%2e/{}", "/{}?/vars")
FORMS = {"binary": wire.BINARY, "JSON": wire.JSON}
Fields = dict[str, Any]


class Session:
    def __init__(self, url: str, login: str, password: str, context: ssl.SSLContext | None) -> None:
        self.place, self.context = urllib.parse.urlsplit(url), context
        self.login = "Basic " + base64.b64encode(f"{login}:{password}".encode()).decode()

    def send(self, path: str, body: bytes | None = None, form: str = "") -> tuple[int, bytes]:
        """The path is sent as it is, and no redirect is followed."""
        if self.place.scheme == "https":
            connection = http.client.HTTPSConnection(self.place.netloc, timeout=120, context=self.context)
        else:
            connection = http.client.HTTPConnection(self.place.netloc, timeout=120)
        headers = {"Authorization": self.login, **({"Content-Type": form, "Accept": form} if form else {})}
        with contextlib.closing(connection):
            connection.request("GET" if body is None else "POST", path, body, headers)
            answer = connection.getresponse()
            return answer.status, answer.read()

    def call(self, name: str, arguments: Fields, form: str = wire.JSON) -> tuple[int, bytes]:
        return self.send("/api", wire.pack(wire.Message(name, wire.CALL, 0, arguments), form), form)

    def read(self, name: str, **arguments: Any) -> Fields:
        return replies.content(replies.read_reply(self.place.netloc, *self.call(name, arguments)))


class Targets:
    """What the scheduler has of one role, or of all. Every login may know these names."""

    def __init__(self, session: Session, role: str) -> None:
        query = {"role": role} if role else {}
        self.jobs = [summary["job"] for summary in session.read("getJobSummary", **query)["summaries"]]
        self.tasks = [task["assignedTask"] for task in session.read("getTasksWithoutConfigs", query=query)["tasks"]]
        summaries = session.read("getJobUpdateSummaries", jobUpdateQuery=query)["updateSummaries"]
        self.updates = [summary["key"] for summary in summaries]
        self.query, self.keys = query, [job["key"] for job in self.jobs]
        self.roles = sorted({key["role"] for key in self.keys})
        assert self.jobs, f"the scheduler has no job to search for {query}"

    def list_descriptions(self) -> list[Fields]:
        """Return each job with other executor data, so that a diff names the present one, and the mark is not sent."""
        executor = {"name": "AuroraExecutor", "data": "{}"}
        return [
            {**job, "instanceCount": 1, "taskConfig": {**job["taskConfig"], "executorConfig": executor}}
            for job in self.jobs
        ]

    def list_values(self, name: str, kind: str) -> list[Any]:
        """Return the values to try for an argument. None leaves it out."""
        settings = {"updateGroupSize": 1, "updateStrategy": {"queueStrategy": {"groupSize": 1}}}
        descriptions = self.list_descriptions()
        by_kind = {
            "Hosts": [{"hostNames": sorted({task["slaveHost"] for task in self.tasks if "slaveHost" in task})}],
            "InstanceKey": [{"jobKey": key, "instanceId": 0} for key in self.keys],
            "JobConfiguration": descriptions,
            "JobKey": self.keys,
            "JobUpdateKey": [*self.updates, None],
            "JobUpdateQuery": [self.query, None],
            "JobUpdateRequest": [
                {"taskConfig": job["taskConfig"], "instanceCount": 1, "settings": settings} for job in descriptions
            ],
            "TaskQuery": [self.query],
            "i32": [1],
            "set i32": [[0]],
            "string": [*self.roles, None] if "role" in name.lower() else [task["taskId"] for task in self.tasks[:1]],
        }
        return by_kind.get(kind) or [None]

    def list_arguments(self, call: str) -> Iterator[Fields]:
        fields = dict(field.split(" ", 2)[1:] for field in CALLS[call].split(", ") if field)
        for values in itertools.product(*itertools.starmap(self.list_values, fields.items())):
            yield {name: value for name, value in zip(fields, values, strict=True) if value is not None}

    def list_embedded_calls(self) -> Iterator[tuple[str, Fields]]:
        """The embedded scheduler's /apibeta has other arguments than the protocol for these."""
        yield "getJobUpdates", {"query": self.query}
        for job in self.list_descriptions():
            yield "getJobUpdateDiff", {"job": job["key"], "description": job, "instances": None}

    def list_pages(self) -> list[str]:
        source = (EMBEDDED / "scheduler/api.py").read_text() + (EMBEDDED / "common/web.py").read_text()
        pages = {*UPSTREAM_PAGES, *(name.replace("_", ".") for name in re.findall(r"def get_(\w+)", source))}
        pages |= {f"{page}/{role}" for page in ("scheduler", "utilization/total_consumed") for role in self.roles}
        telling = {"state", *(f"structdump/task/{task['taskId']}" for task in self.tasks[:1])}
        for key in self.keys:
            path = "{role}/{environment}/{name}".format_map(key)
            pages |= {f"scheduler/{path.rpartition('/')[0]}", f"scheduler/{path}/0", f"mname/{path}/0"}
            telling |= {f"scheduler/{path}", f"structdump/cron/{path}"}
        pages |= {f"structdump/task/{task['taskId']}" for task in self.tasks}
        pages |= {
            "scheduler/{role}/{environment}/{name}/update/{id}".format(**key["job"], **key) for key in self.updates
        }
        paths = {f"/{page}" for page in pages | telling}
        paths |= {spelling.format(page) for page in telling for spelling in SPELLINGS}
        return sorted(paths | {f"/%{ord(page[0]):x}{page[1:]}" for page in telling})


def contains(body: bytes, mark: str) -> bool:
    """Return whether the mark is in an answer, also in base64 or in a packed directory."""
    text = html.unescape(re.sub(r"\\+/", "/", body.decode(errors="replace")))
    found = [text.encode()]
    for letters in set(re.findall(r"[A-Za-z0-9+/]{16,}", text)):
        with contextlib.suppress(ValueError, zlib.error):
            found.append(base64.b64decode(letters + "=="))
            found.append(zlib.decompressobj(zlib.MAX_WBITS | 16).decompress(found[-1]))
    return any(mark.encode() in part for part in found)


def find_mark(
    url: str,
    login: str,
    password: str,
    mark: str,
    role: str = "",
    context: ssl.SSLContext | None = None,
    changes: bool = False,
) -> list[str]:
    """Return each call and page that shows the mark to this login. Raises if the login is refused, or there is no job.

    url: of the leading scheduler, or of its proxy with a context. role: ask only about this role's jobs, which is quicker.
    changes: send the changing calls too. Use it only with a role, and a login that may not change that role's jobs.
    """
    assert role or not changes
    session = Session(url, login, password, context)
    targets, answers = Targets(session, role), []
    names = [name for name in CALLS if changes or not CHANGING.match(name)]
    calls = [(name, arguments) for name in names for arguments in targets.list_arguments(name)]
    for (name, arguments), (title, form) in itertools.product(calls, FORMS.items()):
        answers.append((f"/api {name} ({title})", session.call(name, arguments, form)))
    for name, arguments in [*calls, *targets.list_embedded_calls()]:
        path = f"/apibeta/{name}"
        answers.append((path, session.send(path, json.dumps(arguments).encode(), "application/json")))
    answers += [(path, session.send(path)) for path in targets.list_pages()]
    return sorted({place for place, (_status, body) in answers if contains(body, mark)})
