# SPDX-License-Identifier: GPL-3.0-or-later
"""`jobs` removes nothing while a job of the files does not work or may be missing, and reports the failures that it sees."""

import pytest
from test_commands import run, world  # noqa: F401 - fixtures
from test_jobs_plan import WEB, make, make_production, make_quota, upstream  # noqa: F401
from test_many_jobs import many, service  # noqa: F401

OLD, NEW = "www-data/prod/old", "www-data/prod/new"
RUNNING = {0: "RUNNING", 1: "RUNNING"}


def fail_if_ill(task):
    return "TASK_FAILED" if " ill " in task["assignedTask"]["task"]["executorConfig"]["data"] else "TASK_RUNNING"


@pytest.fixture
def renamed(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("old")}
    many.apply()
    many.remove, world.fate = ["www-data"], fail_if_ill
    return many


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (service("new", command="be ill now"), "after a failure"),
        (service("new").replace("cpu=0.1", "cpu=100"), "instance 0 is PENDING"),
        (make("new", "Job(priority=0", command="be ill now"), "already ran and failed"),
    ],
    ids=["crashes", "pending", "failed"],
)
def test_a_second_run_keeps_the_old_job(renamed, world, text, said):  # noqa: F811
    renamed.texts = {"a.aurora": text}
    renamed.plan()
    renamed.carry(times=3)
    state, why = renamed.plan()[NEW]
    assert (state, said in why) == ("same", True), why
    assert [row.key for row in renamed.rows if row.crashing] == ([NEW] if said == "after a failure" else [])
    status, why = renamed.carry(timeout=-1)[f"service {OLD}"]
    assert (status, NEW in why, world.states("old")) == ("left out", True, RUNNING), why
    renamed.remove = []
    assert renamed.apply() == {}


def test_a_removal_waits_for_the_job_of_an_interrupted_run(renamed):
    renamed.texts = {"a.aurora": service("new")}
    renamed.plan()
    from aurora.client.deploy.apply import Carrier

    Carrier(renamed.kept, {}, {}).begin(f"service {NEW}")
    assert renamed.plan()[NEW] == ("same", "instance 0 is PENDING, instance 1 is PENDING")
    assert renamed.carry(times=1)[f"service {OLD}"][0] == "waiting"
    assert renamed.carry() == {f"service {OLD}": ("done", "killed")}


@pytest.mark.parametrize(
    "text", [service("new", command="be ill now"), make_production("new", 1)], ids=["fails", "refused"]
)
def test_going_on_after_a_failure_or_refusal_removes_nothing(renamed, world, upstream, text):  # noqa: F811
    renamed.texts = {"a.aurora": text}
    assert renamed.apply(keep_going=True, timeout=-1)[f"service {OLD}"][0] == "left out"
    assert world.states("old") == RUNNING


def test_a_task_must_outlast_the_failed_task_that_it_replaces(aurora):
    from aurora.client.deploy.health import describe_job

    def make_task(*events):
        listed = [{"status": status, "timestamp": second * 1000} for status, second in events]
        return {"status": events[-1][0], "taskEvents": listed, "ancestorId": "a"}

    known, tasks = {"a": make_task(("RUNNING", 0), ("FAILED", 25))}, {0: make_task(("RUNNING", 30))}
    assert describe_job(tasks, known, 54, 5) == "instance 0 has just restarted after a failure"
    assert describe_job(tasks, known, 80, 5) == ""


@pytest.mark.parametrize(
    "text",
    [
        "",
        service("old", cluster="Example"),
        service("new", cluster="exmaple"),
        service("old", cluster="devcluster"),
        service("old").replace("jobs =", "job ="),
        service("old").replace("jobs =", "job =") + "quotas = {}\n",
        "# jobs = [web]\n",
        "run = Process(name='run', cmdline='true')\n",
    ],
    ids=["empty", "case", "renamed", "moved", "job", "quotas", "comment", "cut off"],
)
def test_a_doubtful_file_removes_nothing(renamed, text):
    renamed.texts = {"a.aurora": text, "b.aurora": service("web")}
    state, why = renamed.plan()[OLD]
    assert (state, why.startswith("cannot be removed: a.aurora ")) == ("refused", True), why
    renamed.remove = []
    assert renamed.states() == {WEB: "create", OLD: "left"}


def test_a_file_for_another_known_cluster_is_not_doubtful(renamed, monkeypatch):
    monkeypatch.setattr("aurora.client.deploy.plan.clusters", lambda: {"example": {}, "west": {}})
    renamed.texts = {"a.aurora": service("old", cluster="west"), "b.aurora": service("web")}
    assert renamed.states() == {WEB: "create", OLD: "remove"}


def test_a_helper_that_no_file_includes_holds_back_no_removal(renamed):
    renamed.texts = {"sizes.aurora": "SMALL = Resources(cpu=1, ram=GB, disk=GB)\n", "b.aurora": service("web")}
    assert renamed.states() == {WEB: "create", OLD: "remove"}


def test_a_job_that_a_second_cluster_keeps_is_removed(renamed):
    renamed.texts = {"a.aurora": service("old", cluster="west"), "b.aurora": service("web")}
    assert renamed.plan()[OLD][1].endswith(f"or name the job: jobs_remove={OLD}")
    renamed.remove = [OLD]
    assert renamed.states()[OLD] == "remove"
    renamed.remove, renamed.texts["c.aurora"] = ["www-data"], service("web", cluster="west")
    assert renamed.states()[OLD] == "remove"


def test_jobs_of_an_unlisted_cluster_do_not_hold_back_other_removals(renamed):
    renamed.texts = {"a.aurora": service("web", cluster="example2"), "b.aurora": service("web")}
    assert renamed.states() == {WEB: "create", OLD: "remove"}


def test_a_tolerated_failure_is_named(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web")}
    many.apply()
    world.fate = lambda task: fail_if_ill(task) if task["assignedTask"]["instanceId"] else "TASK_RUNNING"
    many.texts = {"a.aurora": service("web", command="be ill now", update="max_total_failures=1")}
    said = "updated, 1 instance; instances [1] FAILED, which update_config allows"
    assert many.apply() == {f"service {WEB}": ("done", said)}


@pytest.mark.parametrize(
    ("kind", "end"), [("Job", "TASK_FAILED"), ("Service", "TASK_FAILED"), ("Service", "TASK_FINISHED")]
)
def test_a_failure_before_the_end_of_the_run_counts(many, world, kind, end):  # noqa: F811
    many.texts = {"a.aurora": service("web")}
    many.apply()

    def fail_the_new_job_during_the_update(task):
        for other in world.scheduler.tasks("RUNNING") if task["assignedTask"]["task"]["job"]["name"] == "web" else ():
            if other["assignedTask"]["task"]["job"]["name"] == "new":
                world.scheduler.update({"task_id": {"value": other["assignedTask"]["taskId"]}, "state": end})
        return "TASK_RUNNING"

    world.fate = fail_the_new_job_during_the_update
    many.texts = {"a.aurora": service("web", command="sleep 61"), "b.aurora": make("new", f"{kind}(priority=0")}
    status, said = many.apply()[f"{kind.lower()} {NEW}"]
    assert (status, said.startswith("failed after it had started")) == ("failed", True), said


def test_a_service_that_ends_is_named_in_the_rollback(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web")}
    many.apply()
    world.fate = lambda task: fail_if_ill(task).replace("FAILED", "FINISHED")
    many.texts = {"a.aurora": service("web", command="be ill now")}
    status, said = many.apply()[f"service {WEB}"]
    assert (status, "ROLLED_BACK" in said, " FINISHED on h1" in said) == ("failed", True, True), said


def test_a_stuck_update_for_more_instances_is_another_update(many):  # noqa: F811
    text = service("web")
    many.texts = {"a.aurora": text}
    many.apply()
    many.texts = {"a.aurora": text.replace("instances=2", "instances=3")}
    many.plan()
    many.carry(times=1)
    assert many.plan()[WEB][1].startswith("update already in progress")
    many.texts = {"a.aurora": text}
    assert many.plan()[WEB][1].startswith("a different update")


@pytest.mark.parametrize("bound", ["'prod'", "'example'"])
def test_an_unbound_key_is_an_error_if_it_may_be_selected(many, bound):  # noqa: F811
    many.texts = {"a.aurora": service("old").replace(bound, "'{{stage}}'"), "b.aurora": service("web")}
    many.only = ["www-data/prod"]
    assert "unbound variables: stage" in many.read()["errors"][0]
    many.only = [WEB]
    assert many.read()["errors"] == []


def test_a_failure_gives_other_stuck_jobs_no_new_time_limit(many):  # noqa: F811
    from aurora.client.deploy.apply import Carrier

    many.texts = {f"{name}.aurora": service(name).replace("cpu=0.1", "cpu=100") for name in ("new", "web")}
    many.plan()
    carrier = Carrier(many.kept, {}, {"timeout": 60})
    for name, at in carrier.progress.items():
        carrier.begin(name)
        at.update(since=0, reached=2)
    carrier.watch()
    assert [at["status"] for at in carrier.progress.values()] == ["failed", "failed"]


def test_a_quota_that_is_not_selected_is_named(many, upstream):  # noqa: F811
    many.texts, many.only = {"a.aurora": make_production("web", 1) + make_quota(2)}, ["www-data/prod"]
    assert many.plan()[WEB][1].endswith("jobs_only=www-data with jobs_raise_quotas=true includes it")


def test_the_files_of_a_team_do_not_raise_its_quota(many, upstream):  # noqa: F811
    from aurora.client.deploy import plan

    many.texts = {"a.aurora": make_quota(2)}
    many.apply()
    many.texts, many.only = {"a.aurora": make_production("web", 1) + make_quota(100)}, ["www-data"]
    assert many.states() == {"www-data": "left", WEB: "create"}
    assert [*many.kept["steps"]] == [f"service {WEB}"]
    assert plan.Cluster("example").plan(many.read(), many.only, [], raise_quotas=True)[0][0].state == "update"
    many.texts = {"a.aurora": make_quota(1)}
    assert many.states() == {"www-data": "update"}


def test_an_update_without_growth_must_fit_the_quota(many, upstream):  # noqa: F811
    text = make_production("web", 6, 0.1) + make_quota(0.6)
    many.texts = {"a.aurora": text.replace("cpu=0.6", "cpu=1")}
    assert many.apply()[f"service {WEB}"][0] == "done"
    many.texts = {"a.aurora": text}
    assert many.states() == {"www-data": "update", WEB: "same"}
    upstream.quotas[-1][0]["numCpus"], upstream.count_cpus = 0.6, lambda: 0.6
    many.texts = {"a.aurora": text.replace("sleep 60", "sleep 61")}
    assert "CPU 0.6000000000000001 (the scheduler does not round) of 0.6" in many.plan()[WEB][1]


def test_a_quota_needs_units(many):  # noqa: F811
    many.texts = {"a.aurora": "quotas = {'www-data': Resources(cpu=4, ram=2048, disk=GB)}"}
    assert "did you mean 2048*MB?" in many.read()["errors"][0]


@pytest.mark.parametrize(
    ("update", "said"),
    [
        ("update_strategy=BatchUpdateStrategy(batch_size=1, autopause_after_batch=True)", "autopause_after_batch"),
        ("pulse_interval_secs=60", "pulse_interval_secs"),
        ("sla_aware=True", "sla_aware"),
    ],
)
def test_update_settings_that_need_help_get_a_note(many, update, said):  # noqa: F811
    many.texts = {"a.aurora": service("web", update=update)}
    (note,) = many.read()["jobs"][WEB]["notes"]
    assert note.startswith(said)


def test_the_order_of_docker_parameters_matters(aurora):
    from aurora.client.deploy.compare import frozen

    both = [{"name": "env", "value": "A=1"}, {"name": "env", "value": "A=2"}]
    assert frozen({"docker": {"parameters": both}}) != frozen({"docker": {"parameters": both[::-1]}})
    assert frozen({"parameters": [], "metadata": both}) == frozen({"metadata": both[::-1]})


def test_the_reason_of_a_rollback_is_given_once(many, world, monkeypatch):  # noqa: F811
    many.texts = {"a.aurora": service("web")}
    many.apply()
    world.fate, update = fail_if_ill, world.scheduler.update
    monkeypatch.setattr(world.scheduler, "update", lambda status: update({**status, "message": "No database"}))
    many.texts = {"a.aurora": service("web", command="be ill now")}
    _status, said = many.apply()[f"service {WEB}"]
    assert (said.count("No database"), " FAILED on h1" in said) == (1, True), said
