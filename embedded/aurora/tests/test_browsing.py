# SPDX-License-Identifier: GPL-3.0-or-later
"""A person clicks through the pages of live daemons, with a login."""

import json
import os
import re
import shutil
import threading

import jinja2
import pytest
from aurora.common import web
from aurora.observer import index, observer
from conftest import REPO, get, started, until
from playwright.sync_api import expect, sync_playwright
from test_observer import write_ours
from test_scheduler import SERVICE, offer, report
from test_security import write

pytestmark = [pytest.mark.system, pytest.mark.beyond_core]

# Links lead to port 1338, so each run needs addresses of its own.
NETWORK = f"127.{os.getpid() % 250 + 1}.{os.getpid() // 250 % 250}"
SCHEDULER, AGENT, OWN_MACHINE = (f"{NETWORK}.{number}" for number in (1, 2, 3))
LINES = 3000
JOBS = """
def service(name, cmdline, **more):
    processes = [Process(name='main', cmdline=cmdline, **more)]
    task = Task(name=name, processes=processes, resources=Resources(cpu=0.1, ram=32*MB, disk=64*MB))
    update_config = UpdateConfig(watch_secs=0)
    return Service(cluster='example', role='www-data', environment='prod', task=task, update_config=update_config)

count = '''
echo 0; until [ -e go ]; do sleep 0.1; done
for i in $(seq 0 29); do seq $((i * 100 + 1)) $((i * 100 + 100)); sleep 0.1; done; sleep 600'''

talk = r'''printf '\\033[31m<b>red</b>\\033[0m\\n'; seq -f %099.0f 51000; touch written; until rm go 2>/dev/null; do sleep 0.1; done; exit 3'''

def rotating(backups):
    return Logger(mode='rotate', rotate=RotatePolicy(log_size=1000, backups=backups))

jobs = [
    service('long', 'seq 100000; head -c 1300000 /dev/urandom >part; mv part "dump #1"; sleep 600'),
    service('rotates', count, logger=rotating(50)),
    service('loses', 'echo 0; until [ -e go ]; do sleep 0.1; done; seq 300000; touch written; sleep 600', logger=rotating(1)),
    service('talks', talk, max_failures=2, min_duration=1, logger=Logger(mode='rotate', rotate=RotatePolicy(log_size=MB, backups=9)))(
        health_check_config=HealthCheckConfig(
            health_checker=HealthCheckerConfig(shell=ShellHealthChecker(shell_command='cd; ! cat ill 2>/dev/null')),
            interval_secs=1, timeout_secs=60, max_consecutive_failures=1000)),
]
"""


@pytest.fixture(scope="module")
def cluster(installed):
    with started(installed) as found:
        found.start_agent(ip=AGENT)
        users = write(found.base / "shiro.ini", "[users]\nann = apple, admin\n[roles]\nadmin = *\n")
        found.url = found.start_scheduler(
            "only", SCHEDULER, http_authentication_mechanism="BASIC", shiro_ini_path=users
        )
        logins = write(
            found.base / "logins.json", json.dumps({"credentials": [{"principal": "ann", "secret": "apple"}]})
        )
        command = [found.root / "usr/sbin/thermos_observer", f"--ip={OWN_MACHINE}", f"--mesos-root={found.base}/agent"]
        found.spawn("observer", *command, OBSERVER_LOGINS=str(logins), OBSERVER_LOGIN_IP=AGENT)
        until("it leads", lambda: get(f"{found.url}/leaderhealth")[0] == 200)
        write(found.base / ".netrc", f"machine {SCHEDULER} login ann password apple")
        (found.base / "jobs.aurora").write_text(JOBS)
        for name in ("long", "rotates", "loses", "talks"):
            run(found, "job", "create", "--wait-until=RUNNING", f"example/www-data/prod/{name}", "jobs.aurora")
        until("the observer asks for a login", lambda: get(f"http://{AGENT}:1338/main")[0] == 401)
        yield found


@pytest.fixture
def page():
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        tab = browser.new_page(http_credentials={"username": "ann", "password": "apple"})
        tab.set_default_timeout(120_000)
        expect.set_options(timeout=120_000)
        errors = []
        tab.on("pageerror", lambda error: errors.append(error))  # noqa: PLW0108 - it takes no built-in method
        yield tab
        assert errors == []


def run(cluster, *arguments):
    code, out, err = cluster.aurora(*arguments)
    assert code == 0, out + err


def find_sandbox(cluster, name):
    (found,) = cluster.base.glob(f"agent/slaves/*/frameworks/*/executors/*-prod-{name}-0-*/runs/latest/sandbox")
    return found


def click(page, *names):
    for name in names:
        page.get_by_role("link", name=name, exact=True).first.click()


def open_task(cluster, page, name):
    page.goto(cluster.url)
    click(page, f"www-data/prod/{name}", "logs")


def test_log_is_followed_across_rotations(cluster, page):
    open_task(cluster, page, "rotates")
    click(page, "stdout")
    expect(page.locator("#log")).to_have_text("0")
    (find_sandbox(cluster, "rotates") / "go").touch()
    expect(page.locator("#log")).to_contain_text(str(LINES))
    assert page.locator("#log").text_content().split() == [str(number) for number in range(LINES + 1)]
    assert (find_sandbox(cluster, "rotates") / ".logs/main/0/stdout.10").exists()
    expect(page.locator("#earlier")).to_be_hidden()


def test_gap_in_a_log_is_marked(cluster, page):
    open_task(cluster, page, "loses")
    click(page, "stdout")
    expect(page.locator("#log")).to_have_text("0")
    page.context.set_offline(True)
    expect(page.get_by_role("alert")).to_contain_text("Failed to refresh")
    sandbox = find_sandbox(cluster, "loses")
    (sandbox / "go").touch()
    until("all is written", (sandbox / "written").exists)
    page.context.set_offline(False)
    expect(page.locator("#log")).to_have_text(re.compile(r"^0\s[^\d]*lines may be missing here.*300000\s$", re.DOTALL))
    expect(page.get_by_role("alert")).to_be_hidden()


def test_long_log_begins_with_a_whole_line_and_a_notice_in_sight(cluster, page):
    until("all is written", (find_sandbox(cluster, "long") / "dump #1").exists)
    open_task(cluster, page, "long")
    click(page, "stdout")
    expect(page.locator("#log")).to_contain_text("100000")
    numbers = [*map(int, page.locator("#log").text_content().split())]
    assert numbers == [*range(numbers[0], 100_001)]
    assert page.evaluate("scrollY") > 10_000
    for element in (page.get_by_text("Earlier output is not shown"), page.get_by_role("link", name="download")):
        expect(element).to_be_in_viewport()
    page.go_back()
    click(page, "stderr")
    expect(page.get_by_text("This log is empty")).to_be_visible()


def test_file_is_saved(cluster, page, tmp_path):
    file = find_sandbox(cluster, "long") / "dump #1"
    until("all is written", file.exists)
    open_task(cluster, page, "long")
    click(page, "browse sandbox", file.name)
    expect(page.get_by_text("This file is not text")).to_be_visible()
    with page.expect_download() as download:
        click(page, "download")
    download.value.save_as(tmp_path / "saved")
    assert (download.value.suggested_filename, (tmp_path / "saved").read_bytes()) == (file.name, file.read_bytes())
    assert page.request.get(page.url).body() == file.read_bytes()  # as a program that is given the page's address


def test_agent_leads_to_its_tasks_and_a_task_to_its_job(cluster, page):
    page.goto(cluster.url)
    click(page, "agents", AGENT, re.compile("prod-rotates-0"), "job www-data/prod/rotates")
    expect(page.get_by_role("heading", name="1 of 1 instances is running")).to_be_visible()


def test_old_link_has_a_way_back(cluster, page):
    page.goto(f"http://{AGENT}:1338/task/www-data-prod-gone-0-1")
    expect(page.get_by_text("Mesos deletes the sandbox of an ended task")).to_be_visible()
    click(page, "Go to /main")
    expect(page.get_by_role("link", name=re.compile("prod-long-0"))).to_be_visible()


def test_open_page_gains_the_updates_and_filters_them(cluster, page):
    page.goto(f"{cluster.url}/scheduler/example/www-data/prod/long/0")
    page.get_by_role("searchbox").fill("running")
    expect(page.locator("#active tbody tr")).to_be_visible()
    (cluster.base / "more.aurora").write_text(f"{JOBS}\njobs = [job(instances=2) for job in jobs]")
    run(cluster, "update", "start", "--wait", "example/www-data/prod/long", "more.aurora")
    page.get_by_role("searchbox").fill("rolled_forward ann")
    expect(page.locator("#updates tbody tr")).to_be_visible()
    page.get_by_role("searchbox").fill("nonsense")
    expect(page.locator("#updates tbody tr")).to_be_hidden()
    expect(page.get_by_text("Nothing matches this filter")).to_be_visible()


def test_task_has_its_failing_check_and_its_memory(cluster, page, tmp_path):
    open_task(cluster, page, "talks")
    expect(page.locator("#task")).to_contain_text("passing since")
    (find_sandbox(cluster, "talks") / "ill").write_text("<the table is locked>")
    expect(page.locator("#task")).to_contain_text(re.compile("failing since .*<the table is locked>", re.DOTALL))
    expect(page.locator("#task")).to_contain_text(re.compile(r"Memory[\d.]+ MB of 32 MB.*Disk.* of 64 MB", re.DOTALL))
    page.screenshot(path=tmp_path / "task.png")


def test_rotated_log_is_read_from_its_start_and_tells_of_its_end(cluster, page, tmp_path):
    sandbox, numbers = find_sandbox(cluster, "talks"), "".join(f"{number:099}\n" for number in range(1, 51001))
    until("all is written", (sandbox / "written").exists)
    open_task(cluster, page, "talks")
    click(page, "stdout", "read from the start")
    page.wait_for_function("document.getElementById('log')?.textContent.endsWith('51000\\n')", polling=500)
    assert page.locator("#log").text_content() == f"<b>red</b>\n{numbers}"
    page.screenshot(path=tmp_path / "start.png")
    with page.expect_download() as download:
        click(page, "download")
    assert download.value.path().read_text() == f"\033[31m<b>red</b>\033[0m\n{numbers}"
    page.go_back()
    expect(page.locator("#end")).to_be_hidden()
    (sandbox / "go").touch()
    expect(page.locator("#end")).to_contain_text(re.compile("ended with exit code 3 .* started again"))
    expect(page.locator("#end")).to_be_in_viewport()
    page.screenshot(path=tmp_path / "end.png")
    click(page, "run 1")
    expect(page.locator("header")).to_contain_text("run 1")


def test_very_long_log_is_read_in_parts(page, tmp_path):
    logs = write_ours(tmp_path, "long") / "sandbox/.logs/one/0"
    logs.mkdir(parents=True)
    (logs / "stdout").write_text(text := "".join(f"{number:099}\n" for number in range(6000)))
    templates = web.templates("aurora.observer")
    sources = templates.loader.mapping
    sources |= {"page.css": "", "follow.html": sources["follow.html"].replace("8e6", "3e5")}
    handler = type("Handler", (observer.Observer,), {"index": index.Index(tmp_path), "templates": templates})
    with web.Server(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        page.goto(f"http://127.0.0.1:{server.server_port}/logs/long/one/0/stdout?start=1")
        expect(page.get_by_role("button")).to_be_visible()
        first = page.locator("#log").text_content()
        page.get_by_role("button").click()
        expect(page.locator("#end")).to_be_visible()
        assert first + page.locator("#log").text_content() == text
        expect(page.get_by_role("button")).to_be_hidden()
        server.shutdown()


def test_wrong_password_is_named(cluster, page):
    tab = page.context.browser.new_page(http_credentials={"username": "ann", "password": "pear"})
    tab.goto(f"http://{AGENT}:1338/main")
    expect(tab.locator("#cause")).to_contain_text("Wrong name or password")


@pytest.fixture
def crowd(aurora, server, monkeypatch):
    """A scheduler with 300 jobs, of which three are in trouble. The test plays Mesos."""
    pages, scheduler = aurora.api.Api.templates, server.scheduler
    style = jinja2.DictLoader({"page.css": (REPO / "embedded/mesos/webui/app/style.css").read_text()})
    monkeypatch.setattr(pages, "loader", jinja2.ChoiceLoader([style, pages.loader]))
    pages.cache.clear()

    def crash(name, count):
        for task in [task for task in scheduler.tasks("RUNNING") if name in task["assignedTask"]["taskId"]][:count]:
            status = {"state": "TASK_FAILED", "message": "Failed processes: web (exit code 1)"}
            scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, **status})

    for number in range(299):
        job = {"role": f"team{number % 12}", "environment": "prod", "name": f"download{number:03}"}
        scheduler.create({**SERVICE, "job": job, "isService": number != 200}, 3 if number % 50 == 0 else 1)
    while scheduler.tasks("PENDING"):
        scheduler.place([offer(f"agent{number}", cpus=64.0, mem=262144.0, disk=2e6) for number in range(8)])
        report(scheduler, "TASK_RUNNING", "ASSIGNED")
    for name, count in (("download250", 3), ("download150", 2), ("download200", 1)):
        crash(name, count)
    server.crash = crash
    yield server
    pages.cache.clear()


def test_trouble_stands_out_among_300_jobs(crowd, page, tmp_path):
    rows = page.locator("#jobs tbody tr:visible")
    page.goto(f"{crowd.url}/agents")
    page.screenshot(path=tmp_path / "agents.png")
    page.goto(crowd.url)
    expect(rows).to_have_count(300)
    for number, text in enumerate(
        ("250 down 0 of 3 running", "150 crashing 1 of 3 running", "200 failed 2 of 3 running")
    ):
        assert text in " ".join(rows.nth(number).inner_text().split())
    assert page.locator("#jobs .bad").count() == 3
    page.screenshot(path=tmp_path / "jobs.png")
    page.set_viewport_size({"width": 390, "height": 800})
    expect(rows.nth(2)).to_be_in_viewport()
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    assert rows.nth(10).bounding_box()["height"] < 40
    page.screenshot(path=tmp_path / "phone.png")
    for word, count in (("trouble", 3), ("running team1/", 25), ("down", 1)):
        page.get_by_role("searchbox").fill(word)
        expect(rows).to_have_count(count)
    page.set_viewport_size({"width": 1280, "height": 720})
    click(page, "team10/prod/download250")
    page.screenshot(path=tmp_path / "job.png")
    page.go_back()
    expect(page.get_by_role("searchbox")).to_have_value("down")
    expect(rows).to_have_count(1)


def test_focus_stays_on_a_job_that_a_refresh_moves(crowd, page):
    page.goto(crowd.url)
    link = page.get_by_role("link", name="team5/prod/download005")
    link.focus()
    with crowd.scheduler.changing():
        crowd.crash("download005", 1)
    expect(page.locator("#jobs h2")).to_contain_text("4 in trouble")
    expect(link).to_be_focused()
