# SPDX-License-Identifier: GPL-3.0-or-later
"""Logins of two teams, and what both schedulers must answer them."""

import json

import pytest
from aurora.common import mesos
from aurora.common.hidden import MARKER, MESSAGE
from conftest import get
from reading_calls import find_mark
from served import ask

ROLE = "www-data"  # it has the marks
WEB = f"example/{ROLE}/prod/web"
OPERATOR, OWNER, NEIGHBOUR, DASHBOARD = ("operator", "first"), ("ann", "second"), ("bob", "third"), ("board", "fourth")
LOGINS = f"""[users]
operator = first, admin
ann = second, shop
bob = third, blog
board = fourth, reader
[roles]
admin = *
shop = thrift.AuroraSchedulerManager:createJob:shop, thrift.AuroraSchedulerManager:startJobUpdate:{ROLE}
blog = thrift.AuroraSchedulerManager:*:blog
reader = thrift.AuroraSchedulerManager:getTasksStatus
"""
SETTINGS = {"AURORA_READING": "closed", "AURORA_OTHER_ROLES": "hidden", "AURORA_TLS_PORT": "8443"}
# Each mark is in one place only, so a search that misses a place fails.
MARK = "m4rk-"
MARKS = ARGUMENT, PACKED, OUTPUT = f"{MARK}argument", f"{MARK}packed", f"{MARK}output"
BROWSER = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}
CHALLENGED = pytest.mark.parametrize(
    ("path", "body", "headers"),
    [
        ("/scheduler", None, {"Accept": "*/*"}),
        ("/scheduler", None, {**BROWSER, "X-Forwarded-Proto": "https"}),
        ("/scheduler", None, {**BROWSER, "X-Forwarded-For": "192.0.2.1"}),
        ("/api", b'[1,"getRoleSummary",1,0,{}]', {**BROWSER, "Content-Type": "application/json"}),
        ("/apibeta/getJobs", b"{}", {**BROWSER, "Content-Type": "application/json"}),
    ],
)


def check_neighbour(url):
    """The neighbour finds no mark, and still sees the jobs."""
    found = find_mark(url, *NEIGHBOUR, MARK)
    assert not found, found
    query = {"role": ROLE, "statuses": ["FAILED"]}
    answers = [ask(url, "getTasksStatus", login, query=query)["result"] for login in (OPERATOR, NEIGHBOUR)]
    [whole], [hidden] = (answer["scheduleStatusResult"]["tasks"] for answer in answers)
    assert hidden["taskEvents"][-1] == whole["taskEvents"][-1] | {"message": MESSAGE}
    old, new = (task["assignedTask"]["task"] for task in (whole, hidden))
    assert new["executorConfig"] == {"name": "AuroraExecutor", "data": MARKER}
    assert json.loads(MARKER)
    assert (new.keys(), sorted(new["resources"], key=str)) == (old.keys(), sorted(old["resources"], key=str))


def check_link(url):
    """A browser gets a link instead of the challenge, also with a wrong password. A right one works."""
    for login in ({}, {"Authorization": mesos.basic("bob", "guess")}):
        status, text, headers = get(f'{url}/scheduler/{ROLE}?a=1&b="', headers=BROWSER | login)
        assert (status, headers["WWW-Authenticate"]) == (403, None)
        assert f'href="https://127.0.0.1:8443/scheduler/{ROLE}?a=1&amp;b=&' in text
    assert get(f"{url}/agents", headers={**BROWSER, "Authorization": mesos.basic(*NEIGHBOUR)})[0] == 200


def check_challenge(url, path, body, headers):
    status, _text, answered = get(url + path, body, headers)
    assert (status, answered["WWW-Authenticate"].lower()) == (401, 'basic realm="apache aurora scheduler"')
