# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/jobs.md as they are printed, and further releases of the shop. No request may fail. The tests build on each other."""

from __future__ import annotations

import contextlib
import http.client
import json
import re
import shlex
import shutil
import subprocess
import threading
import time
from collections import Counter

import pytest
from conftest import CLUSTER
from scenario import PLAIN, ROOT, Scenario
from web_clients import connect

PAGE = (ROOT / "docs/jobs.md").read_text()
SECTIONS = dict(re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", PAGE, re.MULTILINE | re.DOTALL))
WEB = "example/shop/prod/web"
UPDATE = f"aurora update start --wait {WEB} shop.aurora"
HURRY = "sed -i s/watch_secs=60/watch_secs=5/ shop.aurora"  # saves minutes where the watch is not under test
READY_TIMEOUT = 60  # instead of five minutes


def read_blocks(section: str, language: str = "sh") -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```", SECTIONS[section], re.MULTILINE | re.DOTALL)


def run(commands: str, succeeds: bool = True) -> str:
    """Type commands after `make ssh HOST=devtools1`, and return what they print."""
    done = subprocess.run(
        ["tools/ssh.sh", "devtools1", f"set -e; cd ~/examples/shop\n{commands}"],
        check=False,
        cwd=ROOT,
        env=PLAIN,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=1200,
    )
    print(done.stdout)
    assert (done.returncode == 0) == succeeds, done.stdout
    return done.stdout


def list_running(key: str = WEB) -> dict[str, str]:
    """Return the agent of each running task."""
    [job] = json.loads(CLUSTER.machine("devtools1").check_output(f"aurora job status --write-json {key}"))
    tasks = [task["assignedTask"] for task in job["active"] if task["status"] == "RUNNING"]
    return {task["taskId"]: task["slaveHost"] for task in tasks}


def ask(connection: http.client.HTTPConnection, method: str, path: str) -> tuple[int, str]:
    try:
        connection.request(method, path, b"item=1" if method == "POST" else None, {"Host": "shop.example.org"})
        answer = connection.getresponse()
        return answer.status, answer.read().decode().strip()
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        return 0, repr(error)


def read_pages(path: str) -> set[str]:
    with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
        return {ask(connection, "GET", path)[1] for _attempt in range(6)}


def count_orders() -> int:
    [page] = read_pages("/orders")
    return int(page.removeprefix("Orders: "))


def assert_both_serve(version: str) -> None:
    assert read_pages("/") == {f"Shop {version} on mesos-slave{number}" for number in (1, 2)}


@pytest.fixture(scope="module", autouse=True)
def play(tmp_path_factory):
    """Prepare the cluster in a copy of the inventory, and return a function that runs playbooks with the shop's variables."""
    checkout = tmp_path_factory.mktemp("checkout")
    for name in ("examples", "inventory"):
        shutil.copytree(ROOT / name, checkout / name)
    (checkout / ".cache").symlink_to(ROOT / ".cache")
    copy, *others = "".join(read_blocks("Prepare the cluster")).splitlines()
    assert others == ["make up", "make ssh HOST=devtools1"]  # site.yml and run() stand for them
    subprocess.run(shlex.split(copy), check=True, cwd=checkout)
    shop = Scenario(CLUSTER.state.name, checkout / "inventory/local.yml", unchanged=True)

    def play_shop(playbook: str, **variables: str) -> str:
        done = shop.play(playbook, variables={"mesos_slave_ready_timeout": READY_TIMEOUT, **variables}, timeout=1800)
        assert done.status == 0, done.said
        return done.words

    play_shop("site.yml")
    return play_shop


@pytest.fixture
def _clients():
    """Four clients that keep their connections. Redis must count each accepted order once."""
    before, over = count_orders(), threading.Event()
    requests = [("GET", "/"), ("GET", "/orders"), ("POST", "/orders"), ("POST", "/orders")]
    answers = []

    def send(method: str, path: str) -> None:
        with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
            while not over.wait(0.1):
                answers.append((method, *ask(connection, method, path)))

    clients = [threading.Thread(target=send, args=request) for request in requests]
    for client in clients:
        client.start()
    yield
    over.set()
    for client in clients:
        client.join()
    sent = Counter(method for method, _status, _text in answers)
    failed = Counter(answer for answer in answers if answer[1] != 200)
    print(f"{failed.total()} of {sent.total()} requests failed: {dict(sent)}")
    assert not failed
    assert min(sent["GET"], sent["POST"]) > 20
    assert count_orders() == before + sent["POST"]


@pytest.fixture
def _files_restored():
    run("cp app.py shop.aurora /var/tmp")
    yield
    run("mv /var/tmp/app.py /var/tmp/shop.aurora .")


@pytest.mark.usefixtures("_files_restored")
def test_the_shop_starts_and_takes_an_order():
    start, order = read_blocks("Start the shop")
    run(f"{HURRY}\n{start}")
    said = run(order)
    assert re.search(r"Shop 1\.0 on mesos-slave\d", said)
    assert "Order 1 is accepted" in said


def test_the_user_can_look_at_it():
    said = run(*read_blocks("Look at it"))
    assert said.count("Starting gunicorn") == said.count(" app.py") == 2
    run("nano --version; less --version")


@pytest.mark.usefixtures("_clients")
def test_a_good_release():
    assert "Shop 1.1 on" in run(*read_blocks("Release a new version"))
    assert_both_serve("1.1")


@pytest.mark.usefixtures("_clients")
def test_a_release_that_answers_500():
    release, repair = read_blocks("Release a broken version")
    said = run(release, succeeds=False)
    assert "has no attribute 'get_hostname'" in run(repair)
    assert "ROLLED_BACK" in said
    assert "HTTP 500" in said
    assert_both_serve("1.1")


@pytest.mark.usefixtures("_clients", "_files_restored")
@pytest.mark.parametrize(
    ("change", "reason"),
    [
        pytest.param("echo 'import payments' >>app.py", "No module named 'payments'", id="crash"),
        pytest.param("sed -i s/0.0.0.0/127.0.0.1/ shop.aurora", "listens only on 127.0.0.1", id="loopback"),
    ],
)
def test_a_bad_release(change, reason):
    said = run(f"{change}\n{HURRY}\n{UPDATE}", succeeds=False)
    assert "ROLLED_BACK" in said
    assert reason in said
    assert_both_serve("1.1")


@pytest.mark.usefixtures("_clients", "_files_restored")
def test_a_slow_release():
    run(f"""echo 'import time; time.sleep(20); VERSION = "slow"' >>app.py\n{HURRY}\n{UPDATE}""")
    assert_both_serve("slow")


@pytest.mark.operation
@pytest.mark.usefixtures("_files_restored")
def test_a_release_that_breaks_after_its_first_checks():
    before = read_pages("/")
    fault = (
        "import time; BEGAN = time.time(); app.before_request(lambda: ('', 500) if time.time() > BEGAN + 12 else None)"
    )
    said = run(f"echo {shlex.quote(fault)} >>app.py\n{UPDATE}", succeeds=False)
    assert "ROLLED_BACK" in said
    assert "HTTP 500" in said
    assert read_pages("/") == before


@pytest.mark.operation
@pytest.mark.usefixtures("_clients", "_files_restored")
def test_a_release_from_an_archive():
    [install] = read_blocks("Ship larger code", "python")
    install = install.replace("files.example.org", "devtools1:8000")
    job = re.sub(r"(?m)^install = .*\n", install, (ROOT / "examples/shop/shop.aurora").read_text())
    run(f"""
        printf %s {shlex.quote(job)} >shop.aurora
        {HURRY}
        sed -i 's/"1.1"/"1.2"/' app.py
        mkdir -p /srv/files; tar --create --gzip --file /srv/files/shop-1.2.tar.gz app.py
        systemd-run --unit files python3 -m http.server --directory /srv/files 8000
        trap 'systemctl stop files' EXIT
        {UPDATE} --bind version=1.2
        curl --silent --header 'Host: shop.example.org' http://devtools1/ | grep 'Shop 1.2'
        aurora job revert {WEB}
    """)


@pytest.mark.usefixtures("_clients")
def test_a_restart():
    before = list_running()
    run(f"aurora job restart {WEB}")
    assert len(list_running().keys() - before.keys()) == 2


@pytest.mark.usefixtures("_clients")
def test_a_drain_of_the_agent_without_redis(play):
    [with_redis] = list_running("example/shop/prod/redis").values()
    [agent] = [name for name in ("mesos-slave1", "mesos-slave2") if with_redis not in (name, CLUSTER.addresses[name])]
    try:
        play("playbooks/drain.yml", machines=agent, mesos_slave_drain_overload="true")  # the other agent is full
        assert [*list_running().values()] == [with_redis]
    finally:
        play("playbooks/undrain.yml", machines=agent)
    deadline = time.monotonic() + 300
    while len(list_running()) < 2:
        assert time.monotonic() < deadline
        time.sleep(2)


@pytest.mark.operation
def test_status_names_the_route_of_redis(play):
    assert re.search(r"redis \S+:6379 shop/prod/redis 1: ", play("playbooks/status.yml"))


def test_the_shop_is_removed():
    run(*read_blocks("Remove the shop"))
    assert "/shop/" not in run("aurora job list example")


@pytest.mark.operation
def test_the_routes_are_removed():
    done = CLUSTER.play("site.yml")
    assert done.status == 0, done.said
    assert all(page.startswith("Hello ") for page in read_pages("/"))
    assert not CLUSTER.machine("devtools1").run("bash -c ': </dev/tcp/devtools1/6379'").succeeded
