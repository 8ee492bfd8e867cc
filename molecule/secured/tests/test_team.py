# SPDX-License-Identifier: GPL-3.0-or-later
"""The story of docs/teams.md, from a computer that the firewall knows only as a team's. The tests build on each other."""

from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest
from conftest import AGENTS, CLUSTER, ONE, SCHEDULERS, WATCHER, ask, make_directory, task
from scenario import ROOT

KEY = "example/shop/prod/web"
EXAMPLES = re.findall(r"```python\n(.*?)```", (ROOT / "docs/teams.md").read_text(), re.DOTALL)
[JOB] = [example for example in EXAMPLES if "Service(" in example]
# As in inventory_additions.yml.
PASSWORDS, SECRET = {"ann": 'ann "of" #shop', "bob": "bob-of-the-bank"}, "shop-database-4711"
KNOCK = """
import socket, sys
knock = socket.socket()
knock.settimeout(float(sys.argv[3]))
sys.exit(knock.connect_ex((sys.argv[1], int(sys.argv[2]))))
"""
OPEN = """
import sys, time, urllib.request
for _attempt in range(120):
    try:
        sys.exit(print(urllib.request.urlopen(sys.argv[1], timeout=30).read().decode(), end=""))
    except OSError as error:
        reason = error
        time.sleep(0.5)
sys.exit(reason)
"""


class Laptop:
    """A network namespace on the machines' bridge, with its own hosts file, and a home for each login."""

    def __init__(self, directory: Path, pid: int) -> None:
        self.directory, self.pid = directory, pid

    def start(self, *words: object, login: str = "ann") -> subprocess.Popen:
        return subprocess.Popen(
            ["nsenter", f"--target={self.pid}", "--net", "--mount", f"--wd={self.directory}", *map(str, words)],
            env={"HOME": str(self.directory / login), "PATH": f"{self.directory}/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, *words: object, login: str = "ann", fails: bool = False) -> str:
        process = self.start(*words, login=login)
        try:
            said = process.communicate(timeout=300)[0]
        finally:
            process.kill()
        assert bool(process.returncode) == fails, said
        return said

    def deploy(self, text: str, **options) -> str:
        (self.directory / "web.aurora").write_text(text)
        return self.run("aurora", "update", "start", "--wait", KEY, "web.aurora", **options)

    def open_page(self, path: str = "/") -> str:
        """Wait until the route answers, and return the page."""
        return self.run("python3", "-c", OPEN, f"http://shop.example.org{path}")


def write_settings(directory: Path, login: str, **variables):
    variables |= {"client_settings_login": login, "client_settings_directory": str(directory)}
    return CLUSTER.play("aurora.cluster.client_settings", variables=variables)


def install_clients(directory: Path) -> None:
    [wheel] = sorted((ROOT / ".cache/packages").glob("aurora_tools-*.whl"), key=os.path.getmtime)[-1:]
    places = {"PYTHONPATH": "pipx", "PIPX_HOME": "apps", "PIPX_BIN_DIR": "bin", "PIPX_MAN_DIR": "man"}
    environment = {**os.environ, **{name: str(directory / place) for name, place in places.items()}}
    for words in (
        ["pip", "install", "--no-compile", "--target", directory / "pipx", "pipx"],
        ["pipx", "install", wheel],
    ):
        subprocess.run([sys.executable, "-m", *words], env=environment, check=True)


@pytest.fixture(scope="module")
def laptop(tmp_path_factory):
    directory, settings = tmp_path_factory.mktemp("laptop"), make_directory()
    install_clients(directory)
    done = write_settings(settings, "ann")
    assert done.status == 0, done.said
    for login, password in PASSWORDS.items():
        own = directory / login / ".aurora/clusters.d"
        own.mkdir(parents=True)
        subprocess.run(["install", "-m", "600", *(settings / "ann").iterdir(), own], check=True)
        if login != "ann":  # which saves a run of the playbook
            [entry] = json.loads((own / "example.json").read_text())
            (own / "example.json").write_text(json.dumps([{**entry, "login": login, "password": password}]))

    names = {**CLUSTER.addresses, "shop.example.org": CLUSTER.addresses[ONE]}
    (directory / "hosts").write_text("".join(f"{address} {name}\n" for name, address in names.items()))
    [route] = json.loads(subprocess.check_output(["ip", "-json", "route", "get", names[ONE]]))
    # The namespaces and the cable end with this process, which ends with its input.
    holding = ["unshare", "--net", "--mount", "sh", "-c", "mount --bind hosts /etc/hosts && echo ready && exec cat"]
    with subprocess.Popen(holding, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        assert holder.stdout.readline() == b"ready\n"
        cable = f"link add team{holder.pid} up master {route['dev']} type veth peer name eth0 netns {holder.pid}"
        subprocess.run(["ip", *cable.split()], check=True)
        made = Laptop(directory, holder.pid)
        made.run("sh", "-c", f"ip address add {names[ONE].rpartition('.')[0]}.98/24 dev eth0 && ip link set eth0 up")
        yield made
    CLUSTER.machine(ONE).run(f"aurora update abort {KEY}; aurora job killall --no-batching {KEY}")


def test_a_member_reaches_only_the_ports_of_the_clients(laptop):
    wanted = {(SCHEDULERS[0], port): port == 8443 for port in (22, 2181, 8081, 8443)}
    wanted |= {(AGENTS[0], port): port == 1338 for port in (1338, 5051)}
    knocks = {place: laptop.start("python3", "-c", KNOCK, *place, 30 if wanted[place] else 1) for place in wanted}
    assert {place: not knock.communicate()[0] and knock.returncode == 0 for place, knock in knocks.items()} == wanted


def test_a_member_deploys_a_job_opens_it_and_follows_its_output(laptop):
    CLUSTER.machine(ONE).check_output("aurora-admin set_quota example shop 1 1GB 1GB")
    assert "quota" in laptop.deploy(JOB.replace("cpu=0.1", "cpu=1.5"), fails=True)
    laptop.deploy(JOB.replace("watch_secs=10", "watch_secs=1"))
    assert laptop.open_page().endswith(f"The password has {len(SECRET)} characters\n")
    with laptop.start("timeout", 120, "aurora", "task", "logs", "--follow", "--stderr", KEY) as following:
        try:
            assert any("GET / " in line for line in following.stdout)
            laptop.open_page("/?later")
            assert any("GET /?later " in line for line in following.stdout)
        finally:
            following.terminate()
    WATCHER.wait_for(b"GET /?later")  # so test_traffic.py sees the member's computer too


def test_a_member_finds_out_why_the_next_version_crashes(laptop):
    laptop.deploy(JOB.replace("/database", "/databse"), fails=True)
    assert "databse: No such file" in laptop.run("aurora", "task", "logs", "--previous", "--stderr", KEY)
    assert "The password has" in laptop.open_page()


def test_a_member_of_another_team_can_do_none_of_this(laptop):
    running = task(KEY)["taskId"]
    assert KEY in laptop.run("aurora", "job", "list", "example/shop", login="bob"), "the login itself is valid"
    assert "bob" in laptop.deploy(JOB.replace("characters", "letters"), login="bob", fails=True)
    assert "bob" in laptop.run("aurora", "job", "killall", "--no-batching", KEY, login="bob", fails=True)
    said = laptop.run("aurora", "task", "logs", "--stderr", KEY, login="bob", fails=True)
    assert ("bob" in said, "GET /" in said) == (True, False), said
    assert task(KEY)["taskId"] == running


@pytest.mark.operation
def test_settings_are_written_only_for_a_login_that_works(tmp_path):
    assert "Set client_settings_login to one of ann, bob, operator" in write_settings(tmp_path, "anne").words
    changed = write_settings(tmp_path, "ann", aurora_cluster_logins={**PASSWORDS, "ann": "not-yet-deployed"})
    assert ("no scheduler accepted" in changed.words, "401" in changed.words) == (True, True), changed.said
    assert [*tmp_path.iterdir()] == []
    runs = [write_settings(tmp_path, "operator") for _time in range(2)]
    assert [(run.status, bool(run.changes)) for run in runs] == [(0, True), (0, False)], runs[0].said
    assert (tmp_path / "operator/example.json").stat().st_mode & 0o777 == 0o600


@pytest.mark.operation
def test_the_client_finds_the_new_leader_while_the_old_one_is_silent(laptop):
    [leader] = [name for name in SCHEDULERS if ask(name, 8443, "/leaderhealth")[0] == 200]
    machine = CLUSTER.machine(leader)
    silence = "add table inet silent; add chain inet silent input { type filter hook input priority 0; }"
    with contextlib.ExitStack() as undo:
        machine.check_output(f"nft '{silence}; add rule inet silent input tcp dport 8443 drop'")
        undo.callback(machine.check_output, "nft delete table inet silent")
        undo.callback(machine.check_output, "systemctl start aurora-scheduler")
        machine.check_output("systemctl kill --signal=KILL aurora-scheduler; systemctl stop aurora-scheduler")
        begun = time.monotonic()
        assert KEY in laptop.run("aurora", "job", "list", "example/shop")
        print(f"The client found the new leader after {time.monotonic() - begun:.0f} s")
        assert leader.lower() not in laptop.run("aurora-admin", "get_scheduler", "example").lower()
        laptop.run("aurora", "job", "restart", "--watch-secs=1", KEY)
