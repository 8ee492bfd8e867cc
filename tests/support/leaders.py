# SPDX-License-Identifier: GPL-3.0-or-later
"""Who leads the Mesos masters or the schedulers of a set of local machines, asked from the controller several times a second."""

from __future__ import annotations

import base64
import contextlib
import http.client
import itertools
import json
import ssl
import threading
import time
from collections.abc import Callable
from typing import Any, NamedTuple

PAUSE = 0.1
PORTS = {"master": 5050, "scheduler": 8081}


class Term(NamedTuple):
    """A time in which a member certainly led: from its first answer to the last question that it answered."""

    machine: str
    first: float
    last: float


class Daemons:
    """The masters or the schedulers of a Scenario, with the login and the authority that its machines have."""

    def __init__(self, scenario: Any, kind: str) -> None:
        self.kind, self.addresses = kind, scenario.addresses
        machine = scenario.machine(next(iter(self.addresses)))
        known = json.loads(machine.run("cat /etc/aurora-cluster/credentials.json").stdout or "{}")
        self.headers = {"Content-Type": "application/json"}
        self.trust = None
        if known and kind == "master":
            self.headers["Authorization"] = "Basic " + base64.b64encode(":".join(known["logins"][0]).encode()).decode()
            if known["authority"]:
                self.trust = ssl.create_default_context(cadata=machine.file(known["authority"]).content_string)

    def connect(self, name: str) -> http.client.HTTPConnection:
        if self.trust:
            return http.client.HTTPSConnection(self.addresses[name], PORTS[self.kind], timeout=30, context=self.trust)
        return http.client.HTTPConnection(self.addresses[name], PORTS[self.kind], timeout=30)

    def ask(self, connection: http.client.HTTPConnection, path: str, body: str | None = None) -> bytes | None:
        """Return an answer with status 200. Only a leader gives it."""
        try:
            connection.request("POST" if body else "GET", path, body, self.headers)
            answer = connection.getresponse()
            content = answer.read()
        except (OSError, http.client.HTTPException):
            connection.close()
            return None
        return content if answer.status == 200 else None

    def ask_term(self, connection: http.client.HTTPConnection, refusals: int) -> str | None:
        """Return the name of a leader's term. A master gets a new id at each start, and exits when it loses the lead.

        A scheduler has no such id. Its term is named by how often it has not answered as the leader.
        """
        if self.kind == "scheduler":
            return None if self.ask(connection, "/leaderhealth") is None else f"{connection.host} {refusals}"
        answer = self.ask(connection, "/api/v1", '{"type": "GET_MASTER"}')
        return json.loads(answer)["get_master"]["master_info"]["id"] if answer else None

    def read_state(self) -> tuple[set[str], dict[str, str]]:
        """Return the running tasks and the id of each active agent, as the leading master knows them. Both are empty without a leader."""
        for name in self.addresses:
            with contextlib.closing(self.connect(name)) as connection:
                if answer := self.ask(connection, "/state"):
                    state = json.loads(answer)
                    tasks = [task for framework in state["frameworks"] for task in framework["tasks"]]
                    agents = {agent["hostname"]: agent["id"] for agent in state["slaves"] if agent["active"]}
                    return {task["id"] for task in tasks if task["state"] == "TASK_RUNNING"}, agents
        return set(), {}


def wait_for(what: str, condition: Callable[[], Any], seconds: float = 300) -> Any:
    end = time.monotonic() + seconds
    while not (found := condition()):
        if time.monotonic() > end:
            raise TimeoutError(f"not within {seconds} s: {what}")
        time.sleep(0.3)
    return found


class Watch:
    """Records the leaders' terms during a with statement. Each member has its own thread, so that a silent member hides no other."""

    def __init__(self, daemons: Daemons) -> None:
        self.daemons, self.done = daemons, threading.Event()
        self.terms: dict[str, Term] = {}
        self.answers: list[tuple[float, float, str]] = []  # when asked, when answered, term
        self.threads = [threading.Thread(target=self.follow, args=[name], daemon=True) for name in daemons.addresses]

    def __enter__(self) -> Watch:
        for thread in self.threads:
            thread.start()
        self.find_leader()
        return self

    def __exit__(self, *_error: object) -> None:
        self.done.set()
        for thread in self.threads:
            thread.join()

    def follow(self, name: str) -> None:
        refusals = 0
        with contextlib.closing(self.daemons.connect(name)) as connection:
            while not self.done.wait(PAUSE):
                asked = time.monotonic()
                if term := self.daemons.ask_term(connection, refusals):
                    answered = time.monotonic()
                    self.terms[term] = self.terms.get(term, Term(name, answered, asked))._replace(last=asked)
                    self.answers.append((asked, answered, term))
                else:
                    refusals += 1

    def find_leader(self) -> str:
        """Return the term of a leader that answers from now on."""
        now = time.monotonic()
        fresh = wait_for("a leader", lambda: [term for asked, _answered, term in self.answers[-5:] if asked > now])
        return fresh[-1]

    def find_overlaps(self) -> list[tuple[Term, Term]]:
        """Return the pairs of masters that led at the same time."""
        pairs = itertools.combinations(self.terms.values(), 2)
        return [(one, other) for one, other in pairs if one.first < other.last and other.first < one.last]

    def list_gaps(self) -> list[float]:
        """Return the seconds between each leader's last answer and the next leader's first answer."""
        pairs = itertools.pairwise(sorted((answered, term) for _asked, answered, term in self.answers))
        return [after - before for (before, old), (after, new) in pairs if old != new]
