# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/jobs.md as they are printed, and further releases of the shop. No request may fail. The tests build on each other.

The scenario shop runs some of them with the upstream scheduler.
"""

from __future__ import annotations

import contextlib
import hashlib
import http.client
import json
import re
import shlex
import shutil
import subprocess
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from conftest import CLUSTER, SHELL
from scenario import PLAIN, ROOT, Scenario
from web_clients import connect

pytestmark = pytest.mark.beyond_core

PAGE = (ROOT / "docs/jobs.md").read_text()
SECTIONS = dict(re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", PAGE, re.MULTILINE | re.DOTALL))
WEB = "example/shop/prod/web"
REDIS = "example/shop/prod/redis"
MIGRATE = "aurora job create --wait-until FINISHED example/shop/prod/migrate shop.aurora"
UPDATE = f"aurora update start --wait {WEB} shop.aurora"
HURRY = "sed -i s/watch_secs=60/watch_secs=5/ shop.aurora"  # saves minutes where the watch is not under test
READY_TIMEOUT = 60  # instead of five minutes


def read_blocks(section: str, language: str = "sh") -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```", SECTIONS[section], re.MULTILINE | re.DOTALL)


def run(commands: str, succeeds: bool = True) -> str:
    """Type commands after `make ssh HOST=devtools1`, and return what they print."""
    done = subprocess.run(
        [*SHELL, f"set -e; cd ~/examples/shop\n{commands}"],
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


def wait_until_running(key: str, count: int) -> None:
    deadline = time.monotonic() + 300
    while len(list_running(key)) < count:
        assert time.monotonic() < deadline
        time.sleep(2)


def ask(connection: http.client.HTTPConnection, method: str, path: str, **headers: str) -> tuple[int, str]:
    try:
        connection.request(
            method, path, b"item=1" if method == "POST" else None, {"Host": "shop.example.org", **headers}
        )
        answer = connection.getresponse()
        return answer.status, answer.read().decode().strip()
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        return 0, repr(error)


def ask_stylesheet(connection: http.client.HTTPConnection, page: str) -> tuple[int, str]:
    digest = re.search(r"/styles/(\w+)", page)[1]
    status, style = ask(connection, "GET", f"/styles/{digest}.css")
    matches = hashlib.sha256(f"{style}\n".encode()).hexdigest().startswith(digest)
    return (status if matches else 0), style


def read_pages(path: str) -> set[str]:
    with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
        return {ask(connection, "GET", path)[1] for _attempt in range(6)}


def count_orders() -> int:
    [page] = read_pages("/orders")
    return int(page.removeprefix("Orders: "))


def assert_both_serve(version: str) -> None:
    titles = {re.search("<h1>(.*)</h1>", page)[1] for page in read_pages("/")}
    assert titles == {f"Shop {version} on mesos-slave{number}" for number in (1, 2)}


@pytest.fixture(scope="module", autouse=True)
def play(tmp_path_factory):
    """Prepare the cluster in a copy of the inventory, and return a function that runs playbooks with the shop's variables."""
    checkout = tmp_path_factory.mktemp("checkout")
    for name in ("examples", "inventory"):
        shutil.copytree(ROOT / name, checkout / name)
    (checkout / ".cache").symlink_to(ROOT / ".cache")
    copy, edit, *others = "".join(read_blocks("Prepare the cluster")).splitlines()
    assert others == ["make up", "make ssh HOST=devtools1"]  # site.yml and run() stand for them
    for command in (copy, edit):
        subprocess.run(shlex.split(command), check=True, cwd=checkout)
    shop = Scenario(CLUSTER.state.name, checkout / "inventory/local.yml", unchanged=True)

    def play_shop(playbook: str, status: int = 0, **variables: str) -> str:
        done = shop.play(playbook, variables={"mesos_slave_ready_timeout": READY_TIMEOUT, **variables}, timeout=1800)
        assert done.status == status, done.said
        return done.words

    play_shop("site.yml")
    run(f"sed -i s/mesos-slave1/{CLUSTER.addresses['mesos-slave1']}/ redis.aurora")  # as the page's limits say
    return play_shop


@pytest.fixture
def _clients():
    """Four clients that keep their connections. Redis must count each accepted order once, and each page must get its stylesheet."""
    before, over = count_orders(), threading.Event()
    requests = [("GET", "/"), ("GET", "/orders"), ("POST", "/orders"), ("POST", "/orders")]
    answers = []

    def send(method: str, path: str) -> None:
        with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
            while not over.wait(0.1):
                status, text = ask(connection, method, path)
                answers.append((method, status, text))
                if (path, status) == ("/", 200):
                    answers.append((method, *ask_stylesheet(connection, text)))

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
    run("cp app/app.py shop.aurora /var/tmp")
    yield
    run("mv /var/tmp/app.py app; mv /var/tmp/shop.aurora .")


@pytest.mark.usefixtures("_files_restored")
def test_the_shop_starts_and_takes_an_order():
    start, order = read_blocks("Start the shop")
    run(f"{HURRY}\n{start}")
    said = run(order)
    assert re.search(r"Shop 1\.0 on mesos-slave\d", said)
    assert "Order 1 is accepted" in said
    assert not CLUSTER.machine("mesos-slave2").file("/srv/shop").exists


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
        pytest.param("echo 'import payments' >>app/app.py", "No module named 'payments'", id="crash"),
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
    run(f"""echo 'import time; time.sleep(20); VERSION = "slow"' >>app/app.py\n{HURRY}\n{UPDATE}""")
    assert_both_serve("slow")


@pytest.mark.operation
@pytest.mark.usefixtures("_files_restored")
def test_a_release_that_breaks_after_its_first_checks():
    before = read_pages("/")
    fault = (
        "import time; BEGAN = time.time(); app.before_request(lambda: ('', 500) if time.time() > BEGAN + 12 else None)"
    )
    said = run(f"echo {shlex.quote(fault)} >>app/app.py\n{UPDATE}", succeeds=False)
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
        sed -i 's/"1.1"/"1.2"/' app/app.py
        mkdir -p /srv/files; tar --create --gzip --file /srv/files/shop-1.2.tar.gz --directory app .
        systemd-run --unit files python3 -m http.server --directory /srv/files 8000
        trap 'systemctl stop files' EXIT
        {UPDATE} --bind version=1.2 --bind checksum=$(sha256sum </srv/files/shop-1.2.tar.gz | cut -c 1-64)
        curl --silent --header 'Host: shop.example.org' http://devtools1/ | grep 'Shop 1.2'
        aurora job revert {WEB}
    """)


@pytest.mark.usefixtures("_clients")
def test_a_restart():
    before = list_running()
    run(f"aurora job restart --watch-secs=5 {WEB}")
    assert len(list_running().keys() - before.keys()) == 2


@pytest.mark.usefixtures("_clients")
def test_a_drain_of_the_agent_without_redis(play):
    [with_redis] = list_running(REDIS).values()
    [agent] = [name for name in ("mesos-slave1", "mesos-slave2") if with_redis not in (name, CLUSTER.addresses[name])]
    try:
        play("playbooks/drain.yml", machines=agent, mesos_slave_drain_overload="true")  # the other agent is full
        assert [*list_running().values()] == [with_redis]
    finally:
        play("playbooks/undrain.yml", machines=agent)
    wait_until_running(WEB, 2)


@pytest.mark.operation
@pytest.mark.usefixtures("_clients")
def test_a_failed_migration_leaves_the_old_version_serving(play, tmp_path):
    before = list_running()
    shutil.copytree(ROOT / "examples/shop", tmp_path, dirs_exist_ok=True)
    (tmp_path / "redis.aurora").write_text(run("cat redis.aurora"))
    (tmp_path / "app/migrate.py").write_text("import time; time.sleep(10); raise SystemExit('no such column')")
    for reason in ("no such column", "already ran and failed"):
        assert reason in play("playbooks/jobs.yml", status=2, jobs_from=str(tmp_path), jobs_keep_going="true")
    assert "must finish first" in run(UPDATE, succeeds=False)
    assert list_running() == before
    run(MIGRATE)


@pytest.mark.operation
@pytest.mark.usefixtures("_clients", "_files_restored")
def test_a_release_that_fits_on_no_agent():
    said = run(f"sed -i s/ram=192/ram=99000/ shop.aurora\n{HURRY}\n{UPDATE} --pending-timeout 30", succeeds=False)
    assert f"aurora update rollback {WEB}" in said
    assert "ROLLED_BACK: instances [0] stayed PENDING" in said


@pytest.mark.operation
@pytest.mark.usefixtures("_clients")
def test_each_instance_logs_ten_times_its_disk():
    before, logged = list_running(), dict.fromkeys(("Referer", "User-Agent"), "x" * 7000)
    disk = int(re.findall(r"disk=(\d+) \* MB", run("cat shop.aurora"))[-1]) * 2**20

    def send(count: int) -> Counter:
        with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
            return Counter(ask(connection, "GET", "/", **logged) for _request in range(count))

    with ThreadPoolExecutor(4) as pool:
        answers = sum(pool.map(send, [disk // 14000] * 21), Counter())
    assert [(status, count * 14000 > 10 * disk) for (status, _page), count in answers.items()] == [(200, True)] * 2
    assert "the oldest output was dropped" in run(f"aurora task logs {WEB}/0 >/dev/null")
    assert list_running() == before


@pytest.fixture
def _orders_last():
    """A client orders while Redis comes and goes. If Redis lost an order, it would give out that number again."""
    numbers, over = [count_orders()], threading.Event()

    def order() -> None:
        with contextlib.closing(connect(CLUSTER.addresses["devtools1"])) as connection:
            while not over.wait(0.1):
                status, text = ask(connection, "POST", "/orders")
                if status == 200:
                    numbers.append(int(text.split()[1]))

    client = threading.Thread(target=order)
    client.start()
    yield
    known, deadline = len(numbers), time.monotonic() + 120
    while len(numbers) == known and time.monotonic() < deadline:
        time.sleep(1)
    over.set()
    client.join()
    print(f"{len(numbers) - 1} orders were acknowledged")
    assert len(numbers) > known > 1
    assert numbers == sorted({*numbers})
    assert count_orders() >= numbers[-1]


@pytest.mark.operation
@pytest.mark.usefixtures("_orders_last")
def test_orders_outlast_a_restart_of_redis():
    before = list_running(REDIS)
    run(f"aurora job restart --watch-secs=5 {REDIS}")
    assert list_running(REDIS).keys() - before.keys()


@pytest.mark.operation
@pytest.mark.usefixtures("_orders_last")
def test_orders_outlast_a_drain_of_their_agent(play):
    try:
        said = play("playbooks/drain.yml", machines="mesos-slave1", mesos_slave_drain_overload="true")
        assert "wait until it returns: shop/prod/redis." in said
        assert "/srv/shop stay behind when these tasks move: shop/prod/web/" in said
        assert list_running(REDIS) == {}
    finally:
        play("playbooks/undrain.yml", machines="mesos-slave1")
    wait_until_running(REDIS, 1)
    wait_until_running(WEB, 2)


@pytest.mark.operation
def test_status_names_the_route_of_redis(play):
    assert re.search(r"redis \S+:6379 shop/prod/redis - - 1: ", play("playbooks/status.yml"))


def test_the_shop_is_removed():
    run(*read_blocks("Remove the shop"))
    assert "/shop/" not in run("aurora job list example")


def test_the_balancers_of_the_agents_are_removed():
    """The inventory of the later tests has none."""
    done = CLUSTER.play("playbooks/balancer_absent.yml", "--limit", "mesos_slave")
    assert done.status == 0, done.said
    assert not CLUSTER.machine("mesos-slave1").run("bash -c ': </dev/tcp/127.0.0.100/6379'").succeeded


@pytest.mark.operation
def test_the_routes_are_removed():
    done = CLUSTER.play("site.yml")
    assert done.status == 0, done.said
    assert all(page.startswith("Hello ") for page in read_pages("/"))
    assert not CLUSTER.machine("devtools1").run("bash -c ': </dev/tcp/devtools1/6379'").succeeded
