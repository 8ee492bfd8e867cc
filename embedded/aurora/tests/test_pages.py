# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages of scheduler and observer in a browser, on a wide screen and on a phone."""

import html
import os
import re
import shutil
import subprocess

import pytest
from conftest import free_port, get, started, until

WIDTHS = (390, 1280)
JOBS = """
def task(name, cmdline):
    resources = Resources(cpu=0.01, ram=1*MB, disk=1*MB)
    return Task(name=name, processes=[Process(name=name, cmdline=cmdline)], resources=resources)

base = dict(cluster='example', role='www-data', environment='prod')
serve = 'echo serving on {{thermos.ports[http]}}; while true; do sleep 5; done'
jobs = [
    Service(task=task('web', serve), instances=2, constraints={'rack': 'r1,r2'}, update_config=UpdateConfig(watch_secs=0), **base),
    Service(task=task('waits', 'sleep 60'), constraints={'zone': 'nowhere'}, **base),
    Service(task=task('fails', 'echo no >&2; exit 3'), **base),
    Job(task=task('once', 'true'), **base),
    Job(task=task('once', 'true'), cluster='example', role='nobody', environment='devel'),
]
"""
HOSTILE = "<img src=x onerror=alert(1)>"


@pytest.fixture(scope="module")
def cluster(installed):
    with started(installed) as found:
        found.start_agent()
        found.start_agent("agent2", "127.0.0.4", attributes="rack:r9")
        found.url = found.start_scheduler("only", "127.0.0.19", initial_flapping_task_delay="5mins")
        until("it leads", lambda: get(f"{found.url}/leaderhealth")[0] == 200)
        (found.base / "jobs.aurora").write_text(JOBS)
        said = found.aurora("update", "start", "example/www-data/prod/web", "jobs.aurora")
        found.update = re.search(r"/update/([\w-]+)", said[1] + said[2])[1]
        for name in ("waits", "fails", "once"):
            ok(found, "job", "create", f"example/www-data/prod/{name}", "jobs.aurora")
        ok(found, "job", "create", "example/nobody/devel/once", "jobs.aurora")
        until("web runs", lambda: [t["status"] for t in tasks(found, "web")] == ["RUNNING"] * 2)
        until("once ends", lambda: found.tasks("example/www-data/prod/once", "inactive"))
        until("fails waits", lambda: [t["status"] for t in tasks(found, "fails")] == ["THROTTLED"])
        code, _out, err = found.aurora("host_drain", "--hosts=127.0.0.4", "example", command="usr/bin/aurora-admin")
        assert code == 0, err
        port = free_port("127.0.0.3")
        command = [found.root / "usr/sbin/thermos_observer", "--ip=127.0.0.3", f"--port={port}"]
        found.spawn("observer", *command, f"--mesos-root={found.base}/agent")
        found.observer = f"http://127.0.0.3:{port}"
        until("the observer answers", lambda: get(f"{found.observer}/health")[0] == 200)
        yield found


def ok(cluster, *arguments):
    code, out, err = cluster.aurora(*arguments)
    assert code == 0, out + err


def tasks(cluster, name):
    return cluster.tasks(f"example/www-data/prod/{name}")


def browse(url):
    return get(url, headers={"Accept": "text/html"})[1]


def paths(cluster):
    task = tasks(cluster, "web")[0]["assignedTask"]["taskId"]
    return [
        f"{cluster.url}/scheduler",
        f"{cluster.url}/scheduler/www-data",
        f"{cluster.url}/scheduler/www-data/prod/web",
        f"{cluster.url}/scheduler/www-data/prod/waits",
        f"{cluster.url}/scheduler/www-data/prod/fails",
        f"{cluster.url}/scheduler/www-data/prod/web/update/{cluster.update}",
        f"{cluster.url}/agents",
        f"{cluster.observer}/main",
        f"{cluster.observer}/task/{task}",
        f"{cluster.observer}/file/{task}",
        f"{cluster.observer}/file/{task}/.logs/web/0/stdout",
        f"{cluster.observer}/file/{task}/.logs/web/0/stderr",
    ]


def chromium(tmp_path, *arguments):
    program = shutil.which("chromium")
    assert program, "these tests need a browser: apt-get install chromium"
    command = [program, "--headless", "--no-sandbox", "--disable-gpu", f"--user-data-dir={tmp_path}/profile"]
    done = subprocess.run([*command, *arguments], check=True, capture_output=True, text=True, timeout=60)
    return done.stdout


def text_of(page):
    return re.sub(r"\s+", " ", html.unescape(re.sub(r"<(style|script)>.*?</\1>|<[^>]+>", " ", page, flags=re.DOTALL)))


def test_no_page_is_wider_than_the_screen(cluster, tmp_path):
    """Each page in a frame of the screen's width, which says how wide its content is."""
    frames = "".join(
        f'<iframe data-at="{url} at {width}" width="{width}" height="800" srcdoc="{html.escape(browse(url))}"></iframe>'
        for url in paths(cluster)
        for width in WIDTHS
    )
    measure = """<pre id="wide"></pre><script>onload = () => {
      for (const frame of document.querySelectorAll("iframe")) {
        const inner = frame.contentDocument.documentElement;
        const scrolls = [...inner.querySelectorAll("section")].some((part) => part.scrollWidth > part.clientWidth);
        const phone = frame.width < 800;
        if (inner.scrollWidth > frame.width || (phone && scrolls)) wide.append(frame.dataset.at + ": " + inner.scrollWidth + "\\n");
      }
      wide.append("measured " + document.querySelectorAll("iframe").length);
    }</script>"""
    (tmp_path / "frames.html").write_text(f"<!doctype html><meta charset=utf-8>{frames}{measure}")
    page = chromium(tmp_path, "--virtual-time-budget=3000", "--dump-dom", f"file://{tmp_path}/frames.html")
    assert re.search(r'<pre id="wide">(.*?)</pre>', page, re.DOTALL)[1] == f"measured {2 * len(paths(cluster))}"


def test_jobs_in_trouble_come_first(cluster, tmp_path):
    page = chromium(tmp_path, "--virtual-time-budget=1000", "--dump-dom", f"{cluster.url}/scheduler")
    shown = text_of(page)
    assert "Roles (2) Role Jobs nobody 1 www-data 4, 2 in trouble" in shown
    assert (
        "Jobs (5, 2 in trouble) Job State Instances Reason "
        "www-data/prod/fails down 0 of 1 running, 1 waiting after a crash Failed processes: fails"
    ) in shown
    assert "www-data/prod/waits down 0 of 1 running, 1 pending Constraint not satisfied: zone" in shown
    assert "www-data/prod/once finished 1 of 1 finished www-data/prod/web running 2 of 2 running" in shown
    assert f'<a href="http://127.0.0.2:{cluster.master_port}/">Mesos</a>' in page
    assert "nobody" not in text_of(get(f"{cluster.url}/scheduler/www-data")[1])


def test_filter_hides_the_rows_that_do_not_match(cluster, tmp_path):
    page = get(f"{cluster.url}/scheduler")[1]
    typed = '<script>box.value = "fails"; box.dispatchEvent(new Event("input"));</script></body>'
    (tmp_path / "filtered.html").write_text(page.replace("</body>", typed))
    page = chromium(tmp_path, "--virtual-time-budget=1000", "--dump-dom", f"file://{tmp_path}/filtered.html")
    rows = re.findall(r'<tr data-key="([^" ]*)[^>]*?( hidden="")?>', page)
    assert {key for key, hidden in rows if not hidden} == {"www-data/prod/fails"}
    assert len(rows) == 8


def test_page_follows_what_changes(cluster, tmp_path):
    ok(cluster, "job", "killall", "example/www-data/prod/waits")
    stale = get(f"{cluster.url}/scheduler")[1].replace("www-data/prod/once", "www-data/prod/outdated")
    assert "outdated" in stale
    ok(cluster, "job", "create", "example/www-data/prod/waits", "jobs.aurora")
    page = chromium(tmp_path, "--virtual-time-budget=12000", "--dump-dom", f"{cluster.url}/scheduler")
    assert "www-data/prod/waits down 0 of 1 running, 1 pending" in text_of(page)
    assert 'id="error" class="error" role="alert" hidden' in page


def test_job_page_shows_configuration_and_reasons(cluster):
    shown = text_of(get(f"{cluster.url}/scheduler/www-data/prod/web")[1])
    assert "Active tasks (2)" in shown
    assert "Instances 0, 1 Process web echo serving on {{thermos.ports[http]}}; while true" in shown
    assert '"constraint": { "value": { "negated": false, "values": [ "r1", "r2" ] } }' in shown
    assert '"resources": [ { "numCpus": 0.01 }, { "ramMb": 1 }, { "diskMb": 1 }, { "namedPort": "http" } ]' in shown
    assert "Constraint not satisfied: zone" in text_of(get(f"{cluster.url}/scheduler/www-data/prod/waits")[1])
    ended = text_of(get(f"{cluster.url}/scheduler/www-data/prod/fails")[1])
    assert "Completed tasks (1)" in ended
    assert "Failed processes: fails" in ended
    assert get(f"{cluster.url}/scheduler/www-data/prod/nothing")[0] == 404


def test_agents_page_shows_attributes_and_maintenance(cluster):
    page = get(f"{cluster.url}/agents")[1]
    busy = "0.22 used, 3.78 free 66 MB used, 3.9 GB free 2 MB used, 4 GB free"
    assert f"127.0.0.3 NONE rack: r1; zone: z1 2 {busy} 127.0.0.4 DRAINED rack: r9 0 0 used, 4 free" in text_of(page)
    assert '<a href="http://127.0.0.3:1338/main">' in page


def test_observer_fills_in_ports_and_says_when_a_log_is_empty(cluster):
    assigned = tasks(cluster, "web")[0]["assignedTask"]
    task, port = assigned["taskId"], assigned["assignedPorts"]["http"]
    page = get(f"{cluster.observer}/task/{task}")[1]
    assert f"port http: {port}" in text_of(page)
    assert f"echo serving on {port};" in text_of(page)
    log = browse(f"{cluster.observer}/file/{task}/.logs/web/0/stdout")
    assert f"serving on {port}" in text_of(log)
    for back in (f"/task/{task}", f"/file/{task}/.logs/web/0"):
        assert f'href="{back}"' in log
    empty = text_of(browse(f"{cluster.observer}/file/{task}/.logs/web/0/stderr"))
    assert "0 bytes This file is empty." in empty


def test_file_whose_name_is_no_text_is_shown(cluster):
    task = tasks(cluster, "web")[0]["assignedTask"]["taskId"]
    (directory,) = cluster.base.glob(f"agent/slaves/*/frameworks/*/executors/thermos-{task}/runs/latest/sandbox")
    with open(os.fsencode(directory) + b"/caf\xe9", "w") as file:
        file.write("au lait")
    assert 'caf%E9">' in browse(f"{cluster.observer}/file/{task}")
    assert get(f"{cluster.observer}/file/{task}/caf%E9")[1] == "au lait"


def test_text_of_a_user_stays_text(cluster, aurora):
    config = {
        "job": {"role": "www-data", "environment": "prod", "name": "hostile"},
        "isService": True,
        "constraints": [{"name": HOSTILE, "constraint": {"value": {"negated": False, "values": [HOSTILE]}}}],
        "resources": [{"numCpus": 0.1}, {"ramMb": 1}, {"diskMb": 1}, {"namedPort": HOSTILE}],
        "executorConfig": {"name": HOSTILE, "data": HOSTILE},
    }
    body = aurora.api.json.dumps({"description": {"taskConfig": config, "instanceCount": 1}}).encode()
    assert get(f"{cluster.url}/apibeta/createJob", body, {"Content-Type": "application/json"})[0] == 200
    until("a reason", lambda: "not satisfied" in get(f"{cluster.url}/scheduler/www-data/prod/hostile")[1])
    for path in ("scheduler", "scheduler/www-data/prod/hostile"):
        assert HOSTILE not in get(f"{cluster.url}/{path}")[1]
    assert html.escape(HOSTILE) in get(f"{cluster.url}/scheduler/www-data/prod/hostile")[1]
