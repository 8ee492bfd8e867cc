# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's machines, their secrets, and how a stranger and the operator ask over HTTP."""

from __future__ import annotations

import base64
import contextlib
import http.client
import json
import ssl
import subprocess
import sys
import tempfile
import time
from functools import cached_property
from pathlib import Path

import pytest
import yaml
from scenario import Scenario
from traffic import Watcher, list_passwords

sys.path.append(str(Path(__file__).parents[1]))

from operator_home import HERE, MACHINES, SECRETS_DIRECTORY, VAULT
from operator_home import OPERATOR as USER

ONE, TWO, THREE = NAMES = ("node1", "node2", "Three.Example.org")
MASTERS = AGENTS = SCHEDULERS = [*NAMES]


class Secured(Scenario):
    """The machines by their names in the operator's inventory, and playbooks that the operator runs."""

    def __init__(self, inventory: str) -> None:
        super().__init__(MACHINES.name, Path(inventory), unchanged=True)

    @cached_property
    def addresses(self) -> dict[str, str]:
        by_machine = Scenario(self.state.name).addresses
        return {name: by_machine[name.partition(".")[0].lower()] for name in NAMES}

    def machine(self, name: str):
        return super().machine(name.partition(".")[0].lower())

    def start(self, *arguments, cwd=None, variables=None, **environment) -> subprocess.Popen:
        return USER.start(*self.command(arguments, variables), VAULT, **environment)


CLUSTER = Secured("inventory.yml")
SECRETS = {path.name: path.read_text().strip() for path in SECRETS_DIRECTORY.iterdir() if "." not in path.name}
SECRETS["operator"] = "only-for-this-scenario-4711"  # vault_operator
# A line of each key.
KEYS = [path.read_text().splitlines()[1] for path in SECRETS_DIRECTORY.glob("*.key")]
OPERATOR = f"operator:{SECRETS['operator']}"
JOB = "example/www-data/prod/hello"
TRUST = ssl.create_default_context(cafile=SECRETS_DIRECTORY / "ca.crt")
WATCHER = Watcher(MACHINES)


def list_given_passwords() -> set[tuple[str, bytes]]:
    """Return name and value of the inventory's passwords, which are not in the secrets directory."""
    variables = yaml.safe_load((HERE / "inventory_additions.yml").read_text())["all"]["vars"]
    given = [(name, SECRETS[name]) for name in variables["aurora_cluster_secrets"]]
    given += variables["aurora_cluster_logins"].items()
    for role in variables["aurora_cluster_job_roles"].values():
        given += role.get("secrets", {}).items()
    return {(name, value.encode()) for name, value in given}


# test_traffic.py looks for these, and for what the secrets directory has at the end. A test adds the passwords that it makes up.
PASSWORDS = list_passwords(SECRETS_DIRECTORY) | list_given_passwords()


def pytest_collection_modifyitems(items):
    """The traffic is read after all other tests."""
    items.sort(key=lambda item: item.path.name == "test_traffic.py")


def make_directory() -> Path:
    """Return a new directory of the operator, who cannot enter pytest's directories."""
    directory = Path(tempfile.mkdtemp(dir=USER.home))
    USER.own(directory)
    return directory


@pytest.fixture
def tmp_path() -> Path:
    return make_directory()


def ask(
    name: str, port: int, path: str, login: str = "", body: bytes | None = None, headers: dict | None = None
) -> tuple[int, str]:
    """Status and text that a machine answers the controller with, over TLS but for Aurora; redirects are not followed."""
    headers = dict(headers or {})
    if login:
        headers["Authorization"] = "Basic " + base64.b64encode(login.encode()).decode()
    # Not urllib, which has the connection closed after the answer: Mesos refuses some calls before it has read their
    # body, and what still arrives at a closed connection takes the answer with it.
    if port == 8081:
        connection = http.client.HTTPConnection(CLUSTER.addresses[name], port, timeout=10)
    else:
        connection = http.client.HTTPSConnection(CLUSTER.addresses[name], port, timeout=10, context=TRUST)
    with contextlib.closing(connection):
        connection.request("GET" if body is None else "POST", path, body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()


def leading_master() -> str:
    """The machine whose master leads, awaited: an election takes some seconds."""
    deadline = time.monotonic() + 60
    while True:
        for name in MASTERS:
            with contextlib.suppress(OSError):  # it may be down
                if json.loads(ask(name, 5050, "/metrics/snapshot", login=OPERATOR)[1])["master/elected"]:
                    return name
        assert time.monotonic() < deadline, "no master leads"
        time.sleep(1)


def agents() -> dict[str, str]:
    """Name and id of each agent that is registered."""
    said = ask(leading_master(), 5050, "/slaves", login=OPERATOR)[1]
    return {agent["hostname"]: agent["id"] for agent in json.loads(said)["slaves"]}


def await_agents(known: dict[str, str]) -> None:
    """Wait until these agents, and no others, are registered again under the ids that they had."""
    deadline = time.monotonic() + 60
    while (registered := agents()) != known:
        assert time.monotonic() < deadline, registered
        time.sleep(1)


def task(job: str = JOB) -> dict:
    """A job's one active task, awaited: it may just be moving."""
    deadline = time.monotonic() + 90
    while True:
        said = CLUSTER.machine(ONE).run(f"aurora job status --write-json {job}").stdout
        active = json.loads(said)[0]["active"] if said else []
        if [one["status"] for one in active] == ["RUNNING"]:
            return active[0]["assignedTask"]
        assert time.monotonic() < deadline, active
        time.sleep(1)
