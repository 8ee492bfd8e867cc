# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls of Aurora's interface at /api of the leading scheduler. What nobody has taken is called again, within limits."""

import http.client
import itertools
import json
import re
import time
import urllib.parse
from typing import Any

from ..protocol import wire
from ..protocol.replies import Crashed, content, get_response, is_ok, is_transient, words
from .clusters import clusters, connect, describe_login, find_scheduler, follow_redirect, homes
from .exit_codes import API_ERROR, AUTH, NETWORK, TIMEOUT, Exit, tell
from .hidden import refuse_hidden

# Seconds: for a scheduler to be found; for one that has answered, or is not ready, to answer again; for one answer.
FIND, RETURN, ANSWER = 30, 600, 120
LONGEST_PAUSE = 5  # seconds between two attempts
# What does no harm when it is done twice. startJobUpdate carries an id by which it knows itself again.
REPEATABLE = ("get", "list", "maintenanceStatus", "populate", "queryRecovery", "restartShards", "startJobUpdate")
LOCKED = "The job is locked by an active update: run 'aurora update abort', or wait for the update to finish"
# Without the guard, the upstream scheduler gives members none of these calls.
CREATING = re.compile(r"rpc=(createJob|scheduleCronJob|replaceCronTemplate)\b")
NO_MEMBER = "Ask the operator to add your login to the job's role"
NO_CREATING = (
    f"{NO_MEMBER}. If the role has your login, the scheduler runs without the guard: "
    "deploy services with 'aurora update start', and ask the operator to create other jobs"
)
ROUNDING = (
    "The quota is missed by less than 0.01 cores. The scheduler does not round, so 3 times 0.1 cores exceed 0.3. "
    "Ask the operator for 0.01 cores more, or lower the job's cpu"
)


class Unreached(ConnectionRefusedError):
    """No scheduler has taken the call."""


def is_near_quota(reason: str) -> bool:
    """Return whether a refusal shows an excess of 0.00 cores, or two amounts that differ only by a rounding error."""
    numbers = sorted(map(float, re.findall(r"\d+\.\d+", reason)))
    close = any(0 < larger - smaller < 1e-6 for smaller, larger in itertools.pairwise(numbers))
    return "quota" in reason.lower() and (close or bool(re.search(r"exceeded by 0[.,]00 core", reason)))


class Api:
    """The scheduler of one cluster."""

    def __init__(self, cluster: str, agent: str = "Aurora V2", bypass: bool = False) -> None:
        self.cluster, self.agent, self.bypass = cluster, agent, bypass
        self.url: str | None = None
        self.address = ""  # of the machine that has answered
        self.answered = False

    def leader(self) -> str:
        self.url = self.url or find_scheduler(self.cluster)
        return self.url

    def page(self, *parts: str) -> str:
        """The address of a page for people, which may be behind a proxy of its own."""
        proxy = clusters().get(self.cluster, {}).get("proxy_url")
        return "/".join([str(proxy or self.leader()).rstrip("/"), "scheduler", *parts])

    def call(self, name: str, refused: int = API_ERROR, **arguments: Any) -> dict[str, Any]:
        """Return the result's content, or {} where the call has nothing to say. A refusal ends the command."""
        return self.content(self.accept(self.request(name, **arguments), refused))

    content = staticmethod(content)

    def fetch_groups(self, job: dict[str, str]) -> list[dict[str, Any]]:
        """Return each definition of a job's active tasks once. The embedded scheduler leaves out those being killed."""
        return self.call("getConfigSummary", job=job).get("summary", {}).get("groups", [])

    def accept(self, response: dict[str, Any], refused: int = API_ERROR) -> dict[str, Any]:
        if is_ok(response):
            if said := words(response):  # such as "No tasks to kill."
                tell(said)
            return response
        more = [LOCKED] if response.get("responseCode") == "JOB_UPDATING_ERROR" else []
        reason = words(response) or f"request failed with {response.get('responseCode')}"
        if response.get("responseCode") == "AUTH_FAILED" and re.search("JobScoped|AuroraSchedulerManager", reason):
            more = [NO_CREATING if CREATING.search(reason) else NO_MEMBER]
        if is_near_quota(reason):
            more = [ROUNDING]
        raise Exit(refused, "\n".join([f"Scheduler {self.url}: {reason}", *more]))

    def request(self, name: str, **arguments: Any) -> dict[str, Any]:
        """Return the scheduler's Response. Raises Exit where there is none in time."""
        refuse_hidden(arguments)

        def send(call: str) -> dict[str, Any]:
            return self.send(call, wire.pack(wire.Message(call, wire.CALL, 0, arguments)))

        begun, attempts, told = time.monotonic(), 0, ""
        while True:
            try:
                response = get_response(send, name)
                if not self.answered:
                    self.recognise(response)
                self.answered = True
                if not is_transient(response):
                    return response
                reason = f"Scheduler {self.url} is not ready: {words(response)}"
            except (OSError, http.client.HTTPException, Crashed) as error:
                reason = str(error) if isinstance(error, ConnectionRefusedError) else f"Scheduler {self.url}: {error}"
                if not isinstance(error, ConnectionRefusedError) and not name.startswith(REPEATABLE):
                    text = (
                        f"Scheduler {self.url} closed the connection; {name} may or may not have taken effect: {error}"
                    )
                    raise Exit(NETWORK, text) from None
            except Exit as error:  # nobody leads, or ZooKeeper is away: for a while, where there was a leader before
                if error.code != NETWORK or not (self.answered or attempts):
                    raise
                reason = str(error)
            limit, code = (RETURN, TIMEOUT) if self.answered else (FIND, NETWORK)
            if time.monotonic() - begun > limit:
                raise Exit(code, reason)
            if reason != told:
                tell(f"{reason}; retrying for up to {limit} s")
            self.url, attempts, told = None, attempts + 1, reason
            time.sleep(min(attempts, LONGEST_PAUSE))

    def recognise(self, response: dict[str, Any]) -> None:
        """Tell of a scheduler that says it is another cluster's: a name may mean another machine here than in its cluster."""
        name = response.get("serverInfo", {}).get("clusterName")
        if name and name != self.cluster:
            tell(
                f"Scheduler {self.url} belongs to cluster {name}, not {self.cluster}. Check that you are using the right scheduler"
            )
        elif known := homes(self.cluster, self.leader(), self.address):
            tell(
                f"Scheduler {self.url} responded from {self.address}, but its address in clusters.json is {known}. The scheduler may "
                f"belong to a different cluster that is also named {self.cluster}. Check the local hosts file"
            )

    def send(self, name: str, body: bytes, redirects: int = 5) -> dict[str, Any]:
        url = self.leader()
        connection, headers = connect(url, self.cluster)
        headers |= {"Content-Type": wire.BINARY, "Accept": wire.BINARY, "User-Agent": self.agent}
        headers |= {"Bypass-Leader-Redirect": "true"} if self.bypass else {}
        try:
            try:
                connection.connect()
                self.address = connection.sock.getpeername()[0]
                if not name.startswith(REPEATABLE):  # a proxy takes calls also where nobody is behind it
                    connection.request("GET", "/health")
                    health = connection.getresponse()
                    health.read()
                    if health.status != 200:
                        raise Unreached(f"/health returned HTTP {health.status}")
            except (OSError, http.client.HTTPException) as error:
                raise Unreached(f"Scheduler {url} is not responding: {error}") from None
            if connection.sock:  # the server may have closed it, to be opened anew
                connection.sock.settimeout(ANSWER)
            connection.timeout = ANSWER
            connection.request("POST", "/api", body, headers)
            answer = connection.getresponse()
            data = answer.read()
        finally:
            connection.close()
        if answer.status == 307:
            if not redirects:
                raise Unreached(f"Too many redirects from {url}")
            self.url = follow_redirect(self.cluster, url, answer.headers["Location"])
            return self.send(name, body, redirects - 1)
        return self.read(name, answer.status, data, "Authorization" in headers)

    def known(self, job: str) -> dict[str, dict[str, Any]]:
        """Return task -> what only the embedded scheduler tells, as its first clients asked for it. Aurora's own refuses this form."""
        connection, headers = connect(self.leader(), self.cluster)
        body = json.dumps({"query": {"jobKeys": job}})
        connection.timeout = ANSWER
        try:
            connection.request("POST", "/apibeta/getTasksStatus", body, {**headers, "Content-Type": "application/json"})
            answer = connection.getresponse()
            tasks = json.loads(answer.read()) if answer.status == 200 else []
        except (OSError, http.client.HTTPException, ValueError):
            return {}
        finally:
            connection.close()
        return {task["assignedTask"]["taskId"]: task for task in tasks} if isinstance(tasks, list) else {}

    def read(self, name: str, status: int, data: bytes, login: bool) -> dict[str, Any]:
        text = data[:300].decode(errors="replace").strip()
        if status in (401, 403):
            where = urllib.parse.urlsplit(str(self.url)).hostname
            wanted = f"requires authentication: add 'machine {where} login NAME password PASSWORD' to ~/.netrc"
            refused = f"rejected {describe_login(self.cluster, where)}. Ask the operator for your current login"
            raise Exit(AUTH, f"Scheduler {self.url} {refused if login else wanted}")
        if status == 404:
            raise Exit(
                API_ERROR, f"Scheduler {self.url} is too old for this client (no /api endpoint). Upgrade the scheduler"
            )
        if status == 503:
            raise Unreached(f"Scheduler {self.url}: {text if len(text) < 100 else 'not ready'}")
        if status >= 500:
            raise (Crashed if status == 500 else ConnectionResetError)(f"request failed with HTTP {status}")
        try:
            message = wire.unpack(data)
        except wire.Malformed:
            message = None
        if status != 200 or message is None or message.kind == wire.CALL:
            raise Exit(API_ERROR, f"{self.url} is not an Aurora scheduler: it returned HTTP {status} {text[:60]!r}")
        if message.kind == wire.ERROR:
            raise Exit(API_ERROR, f"Scheduler {self.url} does not support {name}: {message.values.get('message')}")
        return message.values.get("success", {})
