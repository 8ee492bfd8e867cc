# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler's pages say about health, failures, updates, cron jobs and quotas. test_pages has the browser."""

import jinja2
import pytest
from conftest import get
from test_pages import HOSTILE, text_of
from test_quotas import make_cron, ok, set_quota
from test_scheduler import report
from test_update_calls import request, web  # noqa: F401 - a fixture
from test_update_history import fail, roll

WEB = "/www-data/prod/web"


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


def test_job_begins_with_its_health_and_has_its_json_folded(fetch):
    page = fetch(WEB)
    assert read_summary(page) == "3 of 3 instances are healthy Resources 3 × 0.1 CPU, 32 MB of memory, 16 MB of disk"  # noqa: RUF001
    assert "isService" not in page.partition('<details id="json">')[0]


def test_job_shows_the_progress_of_an_update(fetch, web):  # noqa: F811
    web.result("startJobUpdate", request=request("echo bye", 4))
    web.turn(4)
    assert read_summary(fetch(WEB)).startswith(
        "2 of 4 instances are healthy Update ROLLING_FORWARD · 1 of 4 instances updated"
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
