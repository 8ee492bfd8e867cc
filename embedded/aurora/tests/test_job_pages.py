# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler's pages say about health, failures, updates, cron jobs and quotas. test_pages has the browser."""

import re
import time
import urllib.parse
import urllib.request

import jinja2
import pytest
from aurora.scheduler.agent_sizes import AgentSizes
from conftest import get
from test_pages import HOSTILE, text_of
from test_quotas import make_cron, ok, set_quota
from test_scheduler import SERVICE, end_penalty, offer, report
from test_update_calls import request, web  # noqa: F401 - a fixture
from test_update_history import fail, roll

WEB, ONCE = "/www-data/prod/web", "/www-data/prod/once"


@pytest.fixture
def fetch(aurora, web, monkeypatch):  # noqa: F811
    pages = aurora.api.Api.templates
    style = jinja2.DictLoader({"page.css": ""})  # which only a package has
    monkeypatch.setattr(pages, "loader", jinja2.ChoiceLoader([pages.loader, style]))

    def run(path, status=200):
        found, text, _headers = get(f"{web.url}/scheduler{path}")
        assert found == status, text
        return text

    return run


def read_summary(page):
    return text_of(page.partition("<main>")[2].partition("</section>")[0]).strip()


def test_job_begins_with_its_state_and_has_its_json_folded(fetch):
    page = fetch(WEB)
    assert read_summary(page) == "3 of 3 instances are running Resources 3 × 0.1 CPU, 32 MB of memory, 16 MB of disk"  # noqa: RUF001
    assert "isService" not in page.partition('<details id="json">')[0]


def test_job_shows_the_progress_of_an_update(fetch, web):  # noqa: F811
    web.result("startJobUpdate", request=request("echo bye", 4))
    web.turn(4)
    assert read_summary(fetch(WEB)).startswith(
        "2 of 4 instances are running Update ROLLING_FORWARD · 1 of 4 instances updated"
    )


def test_job_shows_its_last_failure_with_a_link(fetch, web):  # noqa: F811
    key = fail(web, f"Failed processes: {HOSTILE}\nmore")
    web.turn(20)
    (task,) = web.tasks(statuses=["FAILED"])
    page = fetch(WEB)
    assert f"Last failure Instance 0: Failed processes: {HOSTILE} · " in read_summary(page)
    assert f'<a href="http://h1:1338/task/{task["assignedTask"]["taskId"]}">output</a>' in page
    assert HOSTILE not in page + fetch("") + fetch(f"{WEB}/update/{key['id']}")


def test_service_that_ends_has_failed_unless_it_was_stopped(fetch, web):  # noqa: F811
    ok(web.call("restartShards", job=request()["taskConfig"]["job"], shardIds=[0]))
    report(web.scheduler, "TASK_FINISHED", "RESTARTING")
    assert "Last failure" not in fetch(WEB)
    report(web.scheduler, "TASK_FINISHED", "RUNNING")
    assert "The service ended by itself" in read_summary(fetch(WEB))


def test_each_update_has_its_own_page(fetch, web):  # noqa: F811
    first, second = roll(web, "echo one")["id"], fail(web, "no")["id"]
    assert read_summary(fetch(f"{WEB}/update/{second}")).startswith("ROLLING_BACK")
    shown = text_of(fetch(f"{WEB}/update/{first}"))
    assert "ROLLED_FORWARD · 3 of 3 instances updated" in shown
    assert "Before: instances 0, 1, 2 Process hello echo hello" in shown
    assert "After: instances 0, 1, 2 Process hello echo one" in shown
    assert f'href="/scheduler{WEB}/update/{first}"' in fetch(WEB)
    for path in (f"{WEB}/update/nonsense", f"/www-data/prod/hello/update/{first}"):
        assert "no longer kept" in fetch(path, 404)


def test_cron_jobs_show_their_next_run_and_roles_their_quota(fetch, web):  # noqa: F811
    assert "The role www-data has no quota" in fetch("/www-data")
    ok(web.call("scheduleCronJob", description=make_cron(instances=2)))
    for role in ("www-data", "shop"):
        ok(set_quota(web, 4, role=role))
    assert "-02-29 03:00:00 UTC · schedule 0 3 29 2 * in GMT" in read_summary(fetch("/www-data/prod/night"))
    for path in ("", "/www-data"):
        shown = text_of(fetch(path))
        assert "-02-29 03:00:00 KILL_EXISTING" in shown
        assert "www-data 2 of 4 core(s) 64 of 1024 MB 32 of 1024 MB" in shown
    assert "shop 0 of 4 core(s)" in text_of(fetch("/shop"))
    fetch("/shop/prod", 404)


def end(web, instance, state, message=None):  # noqa: F811
    job = {"role": "www-data", "environment": "prod", "name": "once"}
    (task,) = [t for t in web.scheduler.tasks("RUNNING", job=job) if t["assignedTask"]["instanceId"] == instance]
    time.sleep(0.002)  # events have milliseconds
    web.scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": state, "message": message})
    time.sleep(0.002)


def start_once(web, instances):  # noqa: F811
    web.scheduler.create({**SERVICE, "job": {**SERVICE["job"], "name": "once"}, "isService": False}, instances)
    web.turn(1)


def test_instances_that_have_ended_count_while_their_run_goes_on(fetch, web):  # noqa: F811
    start_once(web, 3)
    end(web, 2, "TASK_FINISHED")
    assert '<h2 class="good">2 of 3 instances are running, 1 finished</h2>' in fetch(ONCE)
    end(web, 1, "TASK_FAILED")
    assert '<h2 class="warn">1 of 3 instances is running, 1 finished</h2>' in fetch(ONCE)
    end(web, 0, "TASK_LOST")
    web.turn(1)
    assert "1 of 3 instances is running" in fetch(ONCE)
    end(web, 0, "TASK_FINISHED")
    start_once(web, 1)
    assert '<h2 class="good">1 of 1 instances is running</h2>' in fetch(ONCE)


def test_job_shows_its_last_success_beside_an_older_failure(fetch, web):  # noqa: F811
    for state in ("TASK_FAILED", "TASK_FINISHED"):
        assert state == "TASK_FAILED" or "Last success" not in fetch(ONCE)
        start_once(web, 1)
        end(web, 0, state)
    assert re.search("Last success Instance 0 · .* Last failure Instance 0", read_summary(fetch(ONCE)))


def test_memory_event_has_the_limit_of_the_job_and_no_counters(fetch, web):  # noqa: F811
    start_once(web, 1)
    end(
        web,
        0,
        "TASK_FAILED",
        "Memory limit exceeded: Requested: 80MB Maximum Used: 80MB\n\nMEMORY STATISTICS: \ncache 0",
    )
    shown = text_of(fetch(ONCE))
    assert "FAILED Out of memory: the task needed more than the job's limit of 32 MB" in shown
    assert "80MB" not in shown
    assert "cache 0" not in shown


def test_a_finished_rollback_says_so_and_links_to_the_failed_task(fetch, web):  # noqa: F811
    key = fail(web, "no")
    web.turn(20)
    page, (task,) = fetch(f"{WEB}/update/{key['id']}"), web.tasks(statuses=["FAILED"])
    assert read_summary(page).startswith("ROLLED_BACK · The rollback has finished")
    assert f'/task/{task["assignedTask"]["taskId"]}">Read its output</a>' in page
    assert "`" not in read_summary(page) + text_of(fetch(""))


def read_state(fetch, path):
    return (
        text_of(re.search(rf'<tr data-key="{path[1:]} \w+" data-states.*?</tr>', fetch(""), re.DOTALL)[0])
        .split(None, 1)[1]
        .strip()
    )


def test_a_service_has_its_present_state(fetch, web):  # noqa: F811
    assert read_state(fetch, WEB) == "running 3 of 3 running"
    crashed = web.tasks(jobName="web")[0]["assignedTask"]["taskId"]
    web.scheduler.update({"task_id": {"value": crashed}, "state": "TASK_FAILED", "message": "no database"})
    assert read_state(fetch, WEB) == "crashing 2 of 3 running, 1 waiting after a crash no database"
    end_penalty(web.scheduler)
    web.turn(1)
    assert read_state(fetch, WEB) == "crashing 3 of 3 running no database"
    for task in web.scheduler.tasks("RUNNING"):
        task["taskEvents"][-1]["timestamp"] -= 61_000
    assert read_state(fetch, WEB) == "running 3 of 3 running"
    assert 'class="bad"' not in fetch("") + fetch(WEB).partition("</section>")[0]
    job = request()["taskConfig"]["job"]
    ok(web.call("restartShards", job=job, shardIds=[1]))
    assert read_state(fetch, WEB) == "degraded 2 of 3 running, 1 stopping"
    web.turn(2)
    ok(web.call("killTasks", job=job))
    assert read_state(fetch, WEB).startswith("stopping")
    web.turn(1)
    assert read_state(fetch, WEB) == "stopped"


def test_only_the_last_run_decides_the_state_of_a_one_off_job(fetch, web):  # noqa: F811
    start_once(web, 2)
    end(web, 1, "TASK_FAILED", "no input")
    assert read_state(fetch, ONCE) == "failed 1 of 2 running, 1 failed no input"
    end(web, 0, "TASK_FINISHED")
    assert read_state(fetch, ONCE) == "failed 1 of 2 finished, 1 failed no input"
    start_once(web, 1)
    assert read_state(fetch, ONCE) == "running 1 of 1 running"
    end(web, 0, "TASK_FINISHED")
    assert read_state(fetch, ONCE) == "finished 1 of 1 finished"


def test_a_browser_gets_plain_words_for_a_mistyped_address(fetch, web):  # noqa: F811
    page = get(f"{web.url}/schedular", headers={"Accept": "text/html"})[1]
    assert "There is no page /schedular Go to /scheduler" in text_of(page)


@pytest.mark.parametrize("path", [f"/example{WEB}", f"{WEB}/0", f"/example{WEB}/0"])
def test_key_with_cluster_or_instance_leads_to_the_job(fetch, web, path):  # noqa: F811
    with urllib.request.urlopen(f"{web.url}/scheduler{path}") as answer:
        assert answer.url == f"{web.url}/scheduler{WEB}"


def test_error_is_a_page_for_a_browser_with_a_way_back(fetch, web):  # noqa: F811
    path = f"{WEB}/update/{urllib.parse.quote(HOSTILE)}"
    status, page, _headers = get(f"{web.url}/scheduler{path}", headers={"Accept": "text/html"})
    assert (status, HOSTILE in page) == (404, False)
    assert f"Update {HOSTILE} of www-data/prod/web is unknown" in text_of(page)
    assert f'href="/scheduler{WEB}"' in page
    assert fetch(path, 404).startswith("Update ")


def test_task_that_no_agent_could_hold_says_so(fetch, web):  # noqa: F811
    scheduler = web.scheduler
    scheduler.sizes = AgentSizes(scheduler)
    for name, ram in (("fits", 150), ("huge", 900_000)):
        resources = [{"numCpus": 0.1}, {"ramMb": ram}, {"diskMb": 1}]
        scheduler.create({**SERVICE, "job": {**SERVICE["job"], "name": name}, "resources": resources}, 1)
    scheduler.place([offer("h2", mem=100)])
    assert "capacity of any" not in fetch("/www-data/prod/huge")  # h1 has tasks, and its size is unknown
    scheduler.place([offer("h1", mem=100)])
    assert "Waiting Insufficient: RAM Resources" in read_summary(fetch("/www-data/prod/fits"))
    assert "Insufficient: RAM (more than the capacity of any agent)" in fetch("/www-data/prod/huge")
