# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduler's HTTP: health, metrics, Aurora's calls, their JSON dialect, and the pages a person reads."""

import contextlib
import json
import logging
import re

from .. import VERSION
from ..common import web
from ..common.states import ACTIVE, TERMINAL
from ..protocol import structures, wire
from . import calls, configs, hiding, maintenance, pages, store
from .tasks import MALFORMED, Refused, job_of, matching, path_of

log = logging.getLogger("api")
STATES = ("IDLE", "PREPARING_STORAGE", "STORAGE_PREPARED", "LEADER_AWAITING_REGISTRATION", "ACTIVE", "DEAD")
# Content-Type -> form of the body; pages of other sites can send none of these without the browser asking first
FORMS = {wire.BINARY: wire.BINARY, "application/x-thrift": wire.JSON, "application/json": wire.JSON}
FORMS |= {wire.JSON: wire.JSON, f"{wire.JSON};charset=utf-8": wire.JSON}
LED = ("scheduler", "agents", "api", "apibeta", "maintenance", "pendingtasks", "tiers")  # what only the leader answers
OPEN = ("health", "leaderhealth", "vars", "vars.json")  # these never need a login, as with the guard of upstream
FORWARDED = ("X-Forwarded-Proto", "X-Forwarded-For")  # our proxy sets the first, and most others set one of them
UNKNOWN_CALL, BROKEN = 1, 7  # Thrift's numbers for what is wrong with a message


class Forbidden(Exception):
    """The login lacks a permission. The message begins with the login."""


def find(scheduler, query):
    """Tasks, by any of role, environment, jobName and lists of instanceIds and statuses."""
    wanted = {
        name: {*value} if isinstance(value, list) else {value} for name, value in query.items() if value is not None
    }
    return matching(scheduler.store.tasks.narrow(wanted), wanted)


# What /apibeta has: name -> function of the scheduler and the call's arguments; it gives the answer or raises Refused
ADMIN = {
    "startMaintenance": lambda s, hosts: maintenance.set_mode(s, hosts, "SCHEDULED"),
    "drainHosts": lambda s, hosts: maintenance.set_mode(s, hosts, "DRAINING"),
    "endMaintenance": lambda s, hosts: maintenance.set_mode(s, hosts, "NONE"),
    "maintenanceStatus": maintenance.status,
    "performBackup": lambda s: s.backup(),
    "listBackups": lambda s: store.backups(s.flags.backup_dir),
}
CALLS = {
    "createJob": lambda s, description: s.create(description["taskConfig"], description["instanceCount"]),
    "getTasksStatus": lambda s, query: [*find(s, query)],
    "killTasks": lambda s, job, instances, message=None: s.stop_tasks(job, instances, "KILLING", message),
    "restartShards": lambda s, job, shardIds: s.stop_tasks(job, shardIds, "RESTARTING"),
    "addInstances": lambda s, job, instance, count: s.updates.add(job, instance, count),
    "getJobs": lambda s: sorted({path_of(job_of(task)) for task in s.tasks(*ACTIVE)}),
    "getJobUpdateDiff": lambda s, job, description, instances: s.updates.diff(job, description, instances),
    "getJobUpdates": lambda s, query: s.updates.find(query),
    "startJobUpdate": lambda s, **request: s.updates.start(**request),
    **{
        f"{v}JobUpdate": lambda s, job, message=None, login=None, v=v: s.updates.change(v, job, message, login)
        for v in ("pause", "resume", "abort")
    },
    **ADMIN,
}


class Api(web.Handler):
    program = None  # set by the program that serves
    login = ""  # of the request, where reading needs one
    home, templates = "scheduler", web.templates(__package__)
    templates.globals |= {"describe_event": pages.describe_event, "split_advice": pages.split_advice}

    def check(self, head):
        program = self.program
        if program.realm and program.realm.closes_reading and head not in OPEN:
            self.login = self.user()
        alone = head == "api" and self.headers.get("Bypass-Leader-Redirect", "").lower() == "true"
        if head in LED and program.state != "ACTIVE" and not alone:
            leader = program.leader()
            if leader in (None, program.url):
                raise web.Problem(503, "No leader found, not redirecting")
            raise web.Problem(307, f"Redirecting to the leader at {leader}", Location=f"{leader}{self.path}")

    def get_leaderhealth(self, _parts):
        if self.program.state != "ACTIVE":
            raise web.Problem(503 if self.program.leader() else 502, "Not the leader")
        self.send(200, "OK\n")

    def metrics(self):
        """Names as upstream's."""
        program, connected = self.program, self.program.zk and self.program.zk.connected
        count = program.scheduler.count_tasks() if program.scheduler else {}
        values = {"scheduler_version": VERSION, "framework_registered": int(program.state == "ACTIVE")}
        values |= {"jvm_uptime_secs": self.server.uptime(), "http_500_responses_events": self.server.errors}
        values["scheduler_backup_failed"] = program.scheduler.failed_backups if program.scheduler else 0
        if program.scheduler:
            capacity = program.scheduler.capacity
            values |= {"jobs_used_bytes": capacity.used, "jobs_limit_bytes": capacity.limit}
        values["zk_connection_state_CONNECTED"] = int(bool(connected))
        values |= {f"flag_{name}": text for name, text in program.told.items()}
        values |= {f"scheduler_lifecycle_{state}": int(program.state == state) for state in STATES}
        return values | {f"task_store_{state}": count[state] for state in ACTIVE + TERMINAL if count}

    def user(self):
        """Who asks, of those whom the scheduler knows."""
        if not (user := self.program.realm.user(self.headers.get("Authorization"))):
            if link := self.link_to_proxy():
                raise web.Problem(403, "This port is not encrypted, so log in at the port with TLS", link)
            text = "Not authenticated: add credentials to ~/.netrc for a user defined in the scheduler's -shiro_ini_path file"
            raise web.Problem(401, text, **{"WWW-Authenticate": 'Basic realm="Apache Aurora Scheduler"'})
        return user

    def link_to_proxy(self) -> str | None:
        """Return this page's address with TLS, if a browser has asked for it without a proxy."""
        port, forwarded = self.program.realm.tls_port, any(name in self.headers for name in FORWARDED)
        if not port or forwarded or self.command != "GET" or not self.is_browser():
            return None
        host = re.sub(r":\d*$", "", self.headers.get("Host", "")) or self.program.flags.hostname
        return f"https://{host}:{port}{self.path}"

    def authorize(self, call: str, arguments: dict) -> str | None:
        """Return the login of a call. As upstream, reading takes no permission, but fails with a wrong password."""
        needed = calls.permission(call, arguments)
        if not (self.program.realm and (needed or self.headers.get("Authorization"))):
            return None
        user = self.user()
        if needed and not self.program.realm.permits(user, needed):
            raise Forbidden(f"{user} lacks permission {':'.join(needed)}")
        return user

    def make_hider(self) -> hiding.Hide:
        return hiding.make_hider(self.program.realm, self.login)

    # --- Aurora's calls ----------------------------------------------------------------------------------------------

    def refuse(self, problem):
        """Clients read no text of a status other than 200."""
        if self.path == "/api" and problem.status == 413:
            self.send_message(wire.Message("", wire.ERROR, 0, {"message": str(problem), "type": BROKEN}))
        else:
            super().refuse(problem)

    def send_message(self, message):
        form = wire.BINARY if self.headers.get("Accept") == wire.BINARY else wire.JSON
        self.send(200, wire.pack(message, form), form)

    def post_api(self, parts):
        form = FORMS.get(self.headers.get("Content-Type", "").lower().replace(" ", ""))
        if parts or not form:
            raise web.Problem(404 if parts else 415, f"Expected POST /api with Content-Type {' or '.join(FORMS)}")
        try:
            call = wire.unpack(self.body, form)
        except wire.Malformed as error:
            values = {"message": f"Invalid API call: {error}", "type": BROKEN}
            return self.send_message(wire.Message(error.name, wire.ERROR, error.number, values))
        if call.kind != wire.CALL or call.name not in structures.CALLS:
            values = {"message": f"Invalid method name: '{call.name}'", "type": UNKNOWN_CALL}
            return self.send_message(wire.Message(call.name, wire.ERROR, call.number, values))
        answer = wire.Message(call.name, wire.ANSWER, call.number, {"success": self.respond(call)})
        try:
            return self.send_message(answer)
        except wire.Malformed as error:  # /apibeta takes more than Aurora's interface can say
            log.warning("omitted invalid data from the response to %s: %s", call.name, error)
            return self.send_message(
                answer._replace(values={"success": wire.fitting("Response", answer.values["success"])})
            )

    def respond(self, call):
        try:
            user = self.authorize(call.name, call.values)
        except Forbidden as error:
            return calls.response("AUTH_FAILED", f"Subject {error}")
        if self.program.state != "ACTIVE":
            return calls.response("ERROR_TRANSIENT", "Storage is not READY: this scheduler is not the leader")
        return self.make_hider()(calls.answer(self.program.scheduler, call.name, call.values, user))

    # --- the calls of /apibeta ---------------------------------------------------------------------------------------

    def post_apibeta(self, parts):
        # A page of another site cannot post this type without the browser asking first.
        if self.headers.get_content_type() != "application/json" or len(parts) != 1:
            raise web.Problem(400, "Expected POST /apibeta/CALL with Content-Type application/json")
        if not (call := CALLS.get(parts[0])):
            raise web.Problem(404, f"A call is one of {', '.join(CALLS)}")
        try:
            arguments = json.loads(self.body or b"{}")
            arguments = calls.sign_call(parts[0], arguments, self.authorize(parts[0], arguments))
            with contextlib.nullcontext() if parts[0] in calls.UNLOCKED else self.program.scheduler.changing():
                answer = self.make_hider()(call(self.program.scheduler, **arguments))
        except Forbidden as error:
            raise web.Problem(403, f"User {error}") from error
        except (Refused, OSError) as error:
            raise web.Problem(400, str(error)) from error
        except MALFORMED as error:
            raise web.Problem(400, f"Malformed request: {error!r}") from error
        self.send_json(answer)

    # --- pages -------------------------------------------------------------------------------------------------------

    def get_scheduler(self, where):
        """All jobs, those of a role or environment, one job, or one of its updates, by the length of the path."""
        cluster = self.program.flags.cluster_name
        with self.program.scheduler.lock:
            template, shown = pages.find(self.program.scheduler, where, self.make_hider())
        if shown:
            return self.send_page(template, cluster=cluster, where=where[:3], **shown)
        if where[0] == cluster:  # a key as the client takes it
            raise web.Problem(302, "The address has no cluster", Location=pages.locate(where[1:]))
        if len(where) == 4 and where[3].isdecimal():
            raise web.Problem(302, "Instances are on the page of their job", Location=pages.locate(where[:3]))
        if template == "update.html":
            text = f"Update {where[-1]} of {'/'.join(where[:3])} is unknown, or no longer kept"
            raise web.Problem(404, text, pages.locate(where[:3]))
        text = f"No such role or job: {'/'.join(where[:3])}. The scheduler forgets a job some time after its end"
        raise web.Problem(404, text, "/scheduler")

    def get_agents(self, _parts):
        with self.program.scheduler.lock:
            hosts = [*pages.agents(self.program.scheduler)]
        self.send_page("agents.html", cluster=self.program.flags.cluster_name, hosts=hosts)

    def get_maintenance(self, _parts):
        with self.program.scheduler.lock:
            found = pages.maintenance_by_mode(self.program.scheduler)
        self.send_json(found)

    def get_pendingtasks(self, _parts):
        with self.program.scheduler.lock:
            found = pages.pending(self.program.scheduler)
        self.send_json(found)

    def get_tiers(self, _parts):
        self.send_json({"default": configs.DEFAULT_TIER, "tiers": configs.TIERS})
