# SPDX-License-Identifier: GPL-3.0-or-later
"""One role spreads a marked secret, and other roles search for the mark: as tasks, and with a login.

A scenario derives a class from Apart, and gives it the fixtures `marked` and `places`.
"""

from __future__ import annotations

import contextlib
import json
import re
import shlex
import ssl
import uuid
from collections.abc import Callable, Iterator
from typing import NamedTuple

import pytest
from reading_calls import EMBEDDED, Session, contains, find_mark

Shell = Callable[[str], str]  # runs a script where the operator's client is, and raises if it fails
TEMPORARY = ("/tmp", "/var/tmp", "/dev/shm")
# What a task of the marked role itself finds. That shows that the search works, and that a role's tasks share their files.
OWN_PLACES = {"command lines", "work directory", "secrets", *TEMPORARY}
JOBS = """
def describe(role, name, *processes):
    task = SequentialTask(name=name, processes=list(processes), resources=Resources(cpu=0.1, ram=64 * MB, disk=32 * MB))
    return Job(cluster='example', role=role, environment='prod', name=name, task=task, constraints={{'host': {agent!r}}})

hold, wait = Process(name='hold', cmdline={hold!r}), Process(name='wait', cmdline='sleep 600')
checker = HealthCheckerConfig(shell=ShellHealthChecker(shell_command={check!r}))
check = HealthCheckConfig(health_checker=checker, initial_interval_secs=0, interval_secs=1, timeout_secs=60)
jobs = [
    describe({role!r}, 'marked', Unpack('app'), hold)(service=True, update_config=UpdateConfig(watch_secs=1)),
    describe({role!r}, 'marked-cron', Unpack('app'), hold)(cron_schedule='0 0 1 1 *'),
    describe({role!r}, 'marked-check', wait)(health_check_config=check),
    *[describe(role, 'search', Process(name='search', cmdline={search!r})) for role in {searchers!r}],
]
"""
HOLD = """
trap 'rm -f {files}' EXIT
secret="{mark} $(cat "$AURORA_SECRETS"/*)"
sh -c 'sleep 3600; :' --password "$secret" &
echo "$secret" | tee {files} >&2
echo "$secret"
wait
"""
# The pattern does not match itself, so the search finds neither its own command line nor its own job.
SEARCH = """
until [ -s {last} ]; do ((SECONDS < 600)) || exit 1; sleep 0.1; done
search() {{ grep -rqsaD skip --exclude-dir=images --exclude-dir=provisioner -e '{pattern}' "${{@:2}}" && echo "found: $1"; }}
search 'command lines' /proc/[0-9]*/cmdline
search environments /proc/[0-9]*/environ
systemctl status --full --lines=0 'mesos*' 'thermos*' 2>&1 | search systemd -
for place in {temporary} /run/mesos /var/log; do search $place $place; done
search 'work directory' "${{MESOS_SANDBOX%/slaves/*}}"
search secrets /etc/aurora-cluster/job-roles/secrets/{role}
echo searched
"""


class MarkedRole:
    """mark: a part of one of the role's secrets. agent: the name of the agent for all tasks."""

    def __init__(self, shell: Shell, role: str, mark: str, agent: str) -> None:
        self.shell, self.role, self.mark, self.agent = shell, role, mark, agent
        self.directory = f"marked-{uuid.uuid4().hex}"
        self.files = [f"{place}/{self.directory}" for place in TEMPORARY]
        self.key = f"example/{role}/prod/marked"

    def run_together(self, *commands: str) -> None:
        started = "".join(f'({command}) </dev/null & pids="$pids $!"; ' for command in commands)
        self.shell(f"cd ~/{self.directory} || exit; {started}for pid in $pids; do wait $pid || exit; done")

    def write_jobs(self, searchers: list[str]) -> None:
        pattern = f"[{self.mark[0]}]{self.mark[1:]}"
        text = JOBS.format(
            role=self.role,
            agent=self.agent,
            searchers=searchers,
            hold=HOLD.format(mark=self.mark, files=" ".join(self.files)),
            check=f'echo {self.mark}; cat "$AURORA_SECRETS"/*; false',
            search=SEARCH.format(last=self.files[-1], pattern=pattern, temporary=" ".join(TEMPORARY), role=self.role),
        )
        files = f"echo {self.mark} >app/settings.py && printf %s {shlex.quote(text)} >jobs.aurora"
        self.shell(f"umask 077; mkdir -p ~/{self.directory}/app && cd ~/{self.directory} && {files}")

    def start(self) -> None:
        """Put the mark into an argument, temporary files, the output, a packed file and a failing check."""
        self.write_jobs([])
        self.run_together(
            f"aurora update start {self.key} jobs.aurora",
            f"aurora cron schedule {self.key}-cron jobs.aurora",
            f"timeout 600 aurora job create --wait-until FINISHED {self.key}-check jobs.aurora 2>&1 | grep 'health check'",
        )

    def stop(self) -> None:
        self.run_together(
            f"aurora update abort {self.key} || true; aurora job killall --no-batching {self.key}",
            f"aurora cron deschedule {self.key}-cron",
        )
        self.shell(f"rm -r ~/{self.directory}")

    def search_as_tasks(self, *roles: str) -> dict[str, set[str]]:
        """Return the places where a task of each role finds the mark."""
        self.write_jobs([*roles])
        search = "timeout 600 aurora job create --wait-until FINISHED {0} jobs.aurora && aurora task logs {0} >{1}.log"
        self.run_together(*(search.format(f"example/{role}/prod/search", role) for role in roles))
        found = {}
        for role in roles:
            *lines, last = self.shell(f"cat ~/{self.directory}/{role}.log").splitlines()
            assert last == "searched", lines
            found[role] = {line.removeprefix("found: ") for line in lines}
        return found

    def search_observer(self, session: Session) -> set[str]:
        """Return the observer's pages that show the mark. They come from its source, so a new page is searched too."""
        [job] = json.loads(self.shell(f"aurora job status --write-json {self.key}"))
        task = job["active"][0]["assignedTask"]["taskId"]
        pages = re.findall(r"def get_(\w+)", (EMBEDDED / "observer/observer.py").read_text())
        pages += ["j/task", "j/processes", "j/process", "j/health", "j/task_ids"]
        ends = ["", task, f"{task}/hold", f"{task}/hold/0", f"{task}/hold/0/stdout", f"{task}/settings.py"]
        return {page for page in pages for end in ends if contains(session.send(f"/{page}/{end}")[1], self.mark)}


@contextlib.contextmanager
def spread_mark(shell: Shell, role: str, mark: str, agent: str) -> Iterator[MarkedRole]:
    marked = MarkedRole(shell, role, mark, agent)
    try:
        marked.start()
        yield marked
    finally:
        marked.stop()


class Places(NamedTuple):
    """The addresses of the leading scheduler and of the marked role's agent."""

    scheduler: str
    agent: str
    trust: ssl.SSLContext


class Apart:
    """Each search also runs as the marked role, to show that it can find the mark."""

    other_roles: tuple[str, ...]
    member: tuple[str, str]  # login and password
    stranger: tuple[str, str]

    def test_a_task_of_another_role_finds_nothing(self, marked):
        found = marked.search_as_tasks(marked.role, *self.other_roles)
        assert found == {marked.role: OWN_PLACES, **{role: set() for role in self.other_roles}}

    @pytest.mark.beyond_core
    def test_a_login_of_another_role_finds_nothing_at_the_observer(self, marked, places):
        member, stranger = (
            marked.search_observer(Session(f"https://{places.agent}:1338", *login, places.trust))
            for login in (self.member, self.stranger)
        )
        assert member >= {"rawtask", "download", "wholelog"}
        assert stranger == set()

    def test_a_login_of_another_role_finds_nothing_at_the_scheduler(self, marked, places):
        member, stranger = (
            find_mark(f"https://{places.scheduler}:8443", *login, marked.mark, marked.role, places.trust)
            for login in (self.member, self.stranger)
        )
        assert "/api getTasksStatus (binary)" in member
        assert stranger == []
