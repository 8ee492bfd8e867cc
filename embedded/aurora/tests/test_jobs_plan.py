# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of `jobs` with a history, and with the rules that Aurora's own scheduler applies only when a job is created."""

import random

import pytest
from aurora.protocol import wire
from test_commands import run, world  # noqa: F401 - fixtures
from test_many_jobs import many, service  # noqa: F401

WEB = "www-data/prod/web"


def make(name, fields, **more):
    return service(name, **more).replace("Service(", f"{fields}, ")


def make_production(name, instances, cpu=0.25):
    return make(name, "Service(tier='preferred'", instances=instances).replace("cpu=0.1", f"cpu={cpu}")


def make_quota(cpu, ram=1024):
    return f"quotas = {{'www-data': Resources(cpu={cpu}, ram={ram}*MB, disk=GB)}}\n"


def list_results(results):
    return {status for status, _said in results.values()}


class Upstream:
    """Adds quotas and cron jobs to the embedded scheduler. A role that exceeds its quota fails the test."""

    def __init__(self, send, scheduler):
        self.embedded, self.scheduler, self.crons, self.quotas = send, scheduler, {}, []

    def count_cpus(self):
        configs = [task["assignedTask"]["task"] for task in self.scheduler.tasks("PENDING", "ASSIGNED", "RUNNING")]
        configs += [job["taskConfig"] for job in self.crons.values() for _instance in range(job["instanceCount"])]
        return sum(one.get("numCpus", 0) for config in configs if config["production"] for one in config["resources"])

    def send(self, api, name, body):
        given, result = wire.unpack(body).values, {}
        quota = self.quotas[-1] if self.quotas else [{"numCpus": 0.0}]
        assert self.count_cpus() <= quota[0]["numCpus"], f"over the quota before {name}"
        if name == "getQuota":
            used = {"resources": [{"numCpus": self.count_cpus()}]}
            result = {"quota": {"resources": quota}, "prodSharedConsumption": used}
        elif name == "setQuota":
            self.quotas.append(given["quota"]["resources"])
        elif name == "getRoleSummary":
            result = {"summaries": [{"role": "www-data", "cronJobCount": len(self.crons)}]}
        elif name == "getJobs":
            result = {"configs": [*self.crons.values()]}
        elif name == "scheduleCronJob":
            self.crons[given["description"]["key"]["name"]] = given["description"]
        elif name == "descheduleCronJob":
            del self.crons[given["job"]["name"]]
        elif name == "populateJobConfig" and "cronSchedule" in given["description"]:
            result = {"taskConfig": given["description"]["taskConfig"]}
        else:
            return self.embedded(api, name, body)
        return {"responseCode": "OK", "result": {name: result}}


@pytest.fixture
def upstream(aurora, run, world, monkeypatch):  # noqa: F811
    made = Upstream(aurora.client.Api.send, world.scheduler)
    monkeypatch.setattr(aurora.client.Api, "send", lambda api, *call: made.send(api, *call))  # noqa: PLW0108 - a method needs a function
    return made


@pytest.mark.parametrize("seed", range(4))
def test_after_a_successful_run_the_next_plan_says_same(many, world, upstream, run, seed):  # noqa: F811
    chance, applied = random.Random(seed), 0
    kinds = {"web": "Service(priority=0", "db": "Service(tier='preferred'", "once": "Job(priority=0"}
    kinds |= {"load": "Job(priority=0", "night": "Job(cron_schedule='0 3 * * *', tier='preferred'"}
    world.fate = lambda task: "TASK_FINISHED" if not task["assignedTask"]["task"]["isService"] else "TASK_RUNNING"
    many.remove = ["www-data"]
    for _commit in range(10):
        many.texts = {"quota.aurora": make_quota(chance.choice([0.5, 1, 2, 2]), chance.choice([512, 1024]))}
        for name in chance.sample(sorted(kinds), chance.randint(2, 5)):
            text = make(name, kinds[name], instances=chance.randint(1, 4), command=f"sleep {chance.randint(1, 2)}")
            many.texts[f"{name}.aurora"] = text.replace("cpu=0.1", "cpu=0.25")
        if "refused" in many.states().values():
            continue
        accident = chance.choice(["none", "none", "interrupted", "killed"])
        if accident == "interrupted":
            many.carry(times=chance.randint(1, 4))
            world.turns(40)
            continue
        assert list_results(results := many.carry()) <= {"done"}, results
        assert set(many.states().values()) == {"same"}, many.rows
        applied += 1
        if accident == "killed":
            run("job", "killall", f"example/{WEB}")
    assert applied >= 2


# --- old tasks -------------------------------------------------------------------------------------------------------


def test_a_service_comes_back_with_fewer_instances(many, run):  # noqa: F811
    many.texts = {"a.aurora": service("web", instances=3)}
    many.apply()
    assert run("job", "killall", f"example/{WEB}")[0] == 0
    many.texts = {"a.aurora": service("web", instances=2)}
    assert many.apply() == {f"service {WEB}": ("done", "running, 2 of 2")}


def test_a_job_that_ends_runs_once_after_it_got_fewer_instances(many, world):  # noqa: F811
    world.fate = lambda _task: "TASK_FINISHED"
    for text in (service("web", instances=3), service("web", instances=2, command="sleep 61")):
        many.texts = {"a.aurora": text.replace("Service(", "Job(")}
        assert many.apply() == {f"job {WEB}": ("done", "finished")}
    assert many.plan() == {WEB: ("same", "already finished")}


def test_a_running_instance_of_an_old_version_is_not_the_new_job(many, world):  # noqa: F811
    world.fate = lambda task: "TASK_RUNNING" if task["assignedTask"]["instanceId"] == 2 else "TASK_FINISHED"
    many.texts = {"a.aurora": make("web", "Job(priority=0", instances=3)}
    many.apply()
    many.texts = {"a.aurora": make("web", "Job(priority=0", instances=2, command="sleep 61")}
    assert many.states() == {WEB: "refused"}


def test_an_interrupted_update_is_followed_by_the_new_number_of_instances(many, world):  # noqa: F811
    for command, instances, turns in (("sleep 60", 4, 100), ("sleep 61", 4, 1), ("sleep 61", 2, 100)):
        many.texts = {"a.aurora": service("web", instances=instances, command=command)}
        many.plan()
        many.carry(times=turns)
    assert (world.states("web"), many.states()) == ({0: "RUNNING", 1: "RUNNING"}, {WEB: "same"})


def test_a_removed_cron_job_loses_its_task(many, world, upstream):  # noqa: F811
    many.texts = {"a.aurora": make("web", "Job(priority=0")}
    many.apply()
    config = world.scheduler.tasks("RUNNING")[0]["assignedTask"]["task"]
    upstream.crons["web"] = {
        "key": config["job"],
        "taskConfig": config,
        "instanceCount": 2,
        "cronSchedule": "* * * * *",
    }
    many.texts, many.remove = {"a.aurora": "jobs = []\n"}, ["www-data"]
    assert many.apply() == {f"cron {WEB}": ("done", "descheduled")}
    assert (world.states("web"), many.plan()) == ({}, {})


# --- what the scheduler would refuse ---------------------------------------------------------------------------------


def test_quotas_rise_first_and_fall_last(many, upstream):  # noqa: F811
    for instances, cpu, ram in ((4, 1, 512), (1, 0.25, 1024)):
        many.texts = {"a.aurora": make_production("web", instances) + make_quota(cpu, ram)}
        assert list_results(many.apply()) == {"done"}
    assert [(quota[0]["numCpus"], quota[1]["ramMb"]) for quota in upstream.quotas] == [
        (1, 512),
        (1, 1024),
        (0.25, 1024),
    ]


def test_one_service_shrinks_before_another_grows(many, upstream):  # noqa: F811
    for a, b in ((1, 3), (3, 1)):
        many.texts = {"a.aurora": make_production("a", a), "b.aurora": make_production("b", b) + make_quota(1)}
        assert list_results(many.apply(at_once=2)) == {"done"}


def test_the_plan_counts_the_quota(many, upstream):  # noqa: F811
    many.texts = {"a.aurora": make_production("web", 5) + make_quota(1)}
    assert many.plan()[WEB] == (
        "refused",
        "exceeds the quota of www-data: CPU 1.25 of 1 core(s). Raise the quota in `quotas`",
    )
    many.texts = {"a.aurora": make_production("web", 3, 0.1) + make_quota(0.3)}
    assert "CPU 0.30000000000000004 (the scheduler does not round) of 0.3" in many.plan()[WEB][1]
    many.texts = {"a.aurora": make_production("web", 4) + make_quota(1)}
    many.apply()
    many.texts = {"a.aurora": make_production("web", 4) + make_quota(0.5)}
    assert many.plan()["www-data"] == (
        "refused",
        "too low for the role's production jobs, which will use CPU 1 of 0.5 core(s)",
    )
    many.texts, many.remove = {"a.aurora": make_production("new", 4)}, ["www-data"]
    assert "removals come last" in many.plan()["www-data/prod/new"][1]


@pytest.mark.parametrize(
    ("schedule", "said"),
    [
        ("0 25 * *", "expected five fields"),
        ("0 3 * * * ", "expected five fields"),
        ("@daily", "expected five fields"),
        ("0 25 * * *", "the hour is 25; expected 0 to 23"),
        ("0 3 * * 7", "the day of week is 7; expected 0 to 6"),
        ("0 3 * * FRI-SUN", "in rising order"),
        ("5/10 * * * *", "the minute is 5/10"),
        ("0-5/5 * * * *", "the step must be"),
        ("0 3 1 * MON", "both a day of month and a day of week"),
        ("0 3 30 feb *", "this date does not exist"),
        ("*/15 0-20/2,23 1-31 jan-Jun mon,", ""),
    ],
)
def test_the_plan_reads_cron_schedules(many, upstream, schedule, said):  # noqa: F811
    many.texts = {"a.aurora": make("web", f"Job(cron_schedule={schedule!r}")}
    state, why = many.plan()[WEB]
    assert (state, said in why) == ("refused" if said else "create", True), why


def test_the_plan_knows_policies_and_limits(many, upstream):  # noqa: F811
    many.texts = {f"{name}.aurora": service(name) for name in ("fails", "sla")}
    many.apply()
    many.texts = {
        "a.aurora": make("overlap", "Job(cron_schedule='0 3 * * *', cron_collision_policy='RUN_OVERLAP'"),
        "b.aurora": make("many", "Job(cron_schedule='0 3 * * *'", instances=4001),
        "c.aurora": service("fails", instances=3, update="max_per_shard_failures=7000"),
        "d.aurora": service("sla", instances=3, update="sla_aware=True"),
    }
    plan = many.plan()
    for name, said in {
        "overlap": "RUN_OVERLAP",
        "many": "limit is 4000",
        "fails": "21000",
        "sla": "no sla_policy",
    }.items():
        state, why = plan[f"www-data/prod/{name}"]
        assert (state, said in why) == ("refused", True), why


def test_the_plan_refuses_updates_that_cannot_begin(many):  # noqa: F811
    many.texts = {"a.aurora": service("web", instances=5)}
    many.apply()
    many.texts = {"a.aurora": service("web", update="pulse_interval_secs=60")}
    assert many.plan()[WEB] == (
        "refused",
        "Not supported by the embedded scheduler: pulse_interval_secs in update_config",
    )
    many.texts = {"a.aurora": service("web", instances=5, command="sleep 61")}
    many.plan()
    many.carry(times=1)
    many.texts, many.remove = {"a.aurora": "jobs = []\n"}, ["www-data"]
    assert many.plan()[WEB][1].startswith("cannot be removed: an update, started by")


# --- selectors, and reasons ------------------------------------------------------------------------------------------


def test_a_key_may_name_the_cluster_and_must_match(many):  # noqa: F811
    from aurora.client.deploy.plan import NoMatchError

    many.texts, many.only = {"a.aurora": service("web"), "b.aurora": service("db")}, [f"example/{WEB}"]
    assert many.states() == {WEB: "create"}
    many.only = [WEB, "www-data/prod/bd"]
    with pytest.raises(NoMatchError, match="www-data/prod/bd matches no job"):
        many.plan()
    many.remove = ["www-data/prod/bd"]
    assert many.states() == {WEB: "create"}


def test_a_failed_job_has_the_message_of_its_task(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web")}
    many.apply()
    update = world.scheduler.update
    world.scheduler.update = lambda status: update({**status, "message": "Failed health check! It is ill"})
    world.fate = lambda task: (
        "TASK_FAILED" if "ill" in task["assignedTask"]["task"]["executorConfig"]["data"].split() else "TASK_RUNNING"
    )
    many.texts = {"a.aurora": service("web", command="be ill now")}
    status, said = many.apply()[f"service {WEB}"]
    assert (status, said.partition(":")[0]) == ("failed", "ROLLED_BACK")
    assert said.count(": Failed health check! It is ill") == 1, said
    many.texts = {"a.aurora": service("new", command="be ill now")}
    status, said = many.apply(timeout=0.001)["service www-data/prod/new"]
    assert (status, said.endswith(": Failed health check! It is ill")) == ("failed", True), said
