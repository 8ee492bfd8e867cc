# SPDX-License-Identifier: GPL-3.0-or-later
"""Many job files at once: what they say, what they would change, and how that is done, on a scheduler in the same process."""

import io
import json
import time
from types import SimpleNamespace

import pytest
from test_commands import run, world  # noqa: F401 - fixtures
from test_more_commands import RESULTS, Double

SERVICE = """
task = Task(processes=[Process(name='run', cmdline='{command}')], resources=Resources(cpu=0.1, ram=1*MB, disk=1*MB))
jobs = [Service(cluster='{cluster}', role='www-data', environment='{environment}', name='{name}', instances={instances},
                task=task, update_config=UpdateConfig(watch_secs=0, {update}))]
"""
DEFAULTS = {"command": "sleep 60", "cluster": "example", "environment": "prod", "instances": 2, "update": ""}


def service(name, **more):
    return SERVICE.format(name=name, **{**DEFAULTS, **more})


@pytest.fixture
def many(run, config, tmp_path, monkeypatch):  # noqa: F811
    from aurora.client.deploy import apply, files, one_file, plan

    monkeypatch.setattr(apply.starts, "AFTER_CRASH", 0)

    class Many:
        """The texts of job files by their names, and the three programs."""

        def __init__(self):
            self.texts, self.bind, self.only, self.remove, self.kept = {}, {}, [], [], None
            self.records, self.obstacle = {}, ""  # in place of ZooKeeper

        def read(self):
            found = files.Files(one_file.Request("example", [*self.bind.items()], self.only, {}))
            for name, text in self.texts.items():
                (tmp_path / name).write_text(text)
            for name in self.texts:
                found.read(name)
            return found.result()

        def plan(self):
            """{key: (state, why)}"""
            read = self.read()
            assert read["errors"] == []
            cluster = plan.Cluster("example")
            rows, steps = cluster.plan(read, self.only, self.remove)
            self.records.update(cluster.unwritten)
            self.notes = cluster.notes
            self.kept, self.rows = {"cluster": "example", "steps": steps, "guard": cluster.guard}, rows
            return {row.key: (row.state, row.why) for row in rows}

        def states(self):
            return {key: state for key, (state, _why) in self.plan().items()}

        def carry(self, times=100, **given):
            """{step: (status, what was said)}, after so many turns at most."""
            given = {"id": "x", "at_once": 1, "keep_going": False, "timeout": 60, **given}
            progress = {}
            for _turn in range(times):
                carrier = apply.Carrier(self.kept, progress, given)  # a new program each time
                more, progress = carrier.turn(time.time() + 60), carrier.progress
                if not more:
                    break
                time.sleep(1)
            return {name: (at["status"], at["said"]) for name, at in progress.items()}

        def apply(self, **given):
            self.plan()
            return self.carry(**given)

    made = Many()
    store = SimpleNamespace(read=made.records.copy, write=made.records.update, delete=made.records.pop)
    store.find_obstacle, store.login, made.store = lambda: made.obstacle, "", store
    for program in (plan, apply):
        monkeypatch.setattr(program, "RunStore", lambda *_given: store)
    monkeypatch.setattr("aurora.client.commands.records.open_store", lambda *_given: store)
    return made


# --- what the files say ----------------------------------------------------------------------------------------------


def test_a_file_that_others_include_counts_once_and_need_not_stand_alone(many):
    many.texts = {
        "base.aurora": "def made(name):\n    return Service(cluster=CLUSTER, role='www-data', environment='prod', name=name,"
        " task=SimpleTask(name, 'sleep 60'))\nfirst = made('first')\n",
        "all.aurora": "CLUSTER = 'example'\ninclude('base.aurora')\njobs = [first, made('second')]\n",
        "again.aurora": "include('all.aurora')\n",
        "words.aurora": "x = 1\n",
    }
    read = many.read()
    assert (sorted(read["jobs"]), read["errors"]) == (["www-data/prod/first", "www-data/prod/second"], [])
    assert read["notes"] == ["words.aurora does not define a `jobs` list and is not included by any other file"]


def test_two_files_with_the_same_job_are_refused_where_they_differ(many):
    many.texts = {"a.aurora": service("web"), "b.aurora": service("web", command="sleep 61")}
    assert many.read()["errors"] == [
        "b.aurora: example/www-data/prod/web is also defined in a.aurora with different settings"
    ]
    many.texts["b.aurora"] = service("web")
    assert many.read()["errors"] == []


def test_all_errors_are_told_with_file_and_line(many):
    many.texts = {
        "a.aurora": "jobs = [\n  Service(",
        "b.aurora": "x = 1\ny = unknown\njobs = []\n",
        "c.aurora": service("web", command="sleep {{seconds}}"),
        "d.aurora": service("db", update="max_total_failures=7"),
        "e.aurora": "raise SystemExit(0)\n",
        "f.aurora": service("ok"),
    }
    errors = many.read()["errors"]
    assert [error.partition(":")[0] for error in errors] == [
        "a.aurora, line 2",
        "b.aurora, line 2",
        "e.aurora, line 1",
        "c.aurora",
        "d.aurora",
    ]
    assert "www-data/prod/web: unbound variables: seconds (set NAME: VALUE in jobs_bind," in errors[3]
    assert "max_total_failures must be less than the number of instances" in errors[4]
    many.bind = {"seconds": "60"}
    del many.texts["a.aurora"], many.texts["b.aurora"], many.texts["d.aurora"], many.texts["e.aurora"]
    assert many.read()["errors"] == []


def test_a_file_that_does_not_end_is_named(many, monkeypatch):
    from aurora.client.deploy import files

    monkeypatch.setattr(files, "PATIENCE", 1)
    many.texts = {"a.aurora": "while True:\n    pass\n"}
    (error,) = many.read()["errors"]
    assert error.startswith("a.aurora, line ")
    assert "timed out after 1 s while reading the file" in error


def test_jobs_of_other_clusters_are_left_out(many):
    many.texts = {"a.aurora": service("web"), "b.aurora": service("db", cluster="west"), "c.aurora": service("db")}
    read = many.read()
    assert (sorted(read["jobs"]), read["others"]) == (["www-data/prod/db", "www-data/prod/web"], {"west": 1})
    del many.texts["a.aurora"], many.texts["c.aurora"]
    assert many.read()["errors"] == ["no jobs are defined for cluster example, only for west"]


def test_a_file_with_jobs_is_never_passed_over_for_being_included(many):
    """With jobs_remove, its jobs would end."""
    many.texts = {"a.aurora": "jobs = [made('web')]\n", "b.aurora": "made = str\ninclude('a.aurora')\njobs = []\n"}
    assert [error.partition(":")[0] for error in many.read()["errors"]] == ["a.aurora, line 1"]


# --- what would change, and how it is done ---------------------------------------------------------------------------


def test_jobs_become_what_the_files_say(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web"), "b.aurora": service("db")}
    assert many.states() == {"www-data/prod/db": "create", "www-data/prod/web": "create"}
    assert {status for status, _said in many.carry().values()} == {"done"}
    assert many.states() == {"www-data/prod/db": "same", "www-data/prod/web": "same"}
    many.texts["a.aurora"] = service("web", command="sleep 61", instances=3)
    assert many.plan()["www-data/prod/web"] == ("update", "add instances [2]; update instances [0-1]")
    change = next(row.change for row in many.rows if row.state == "update").splitlines()
    assert [line.split() for line in change] == [
        ["-", '"cmdline":', '"sleep', '60",'],
        ["+", '"cmdline":', '"sleep', '61",'],
    ]
    assert many.carry() == {"service www-data/prod/web": ("done", "updated, 3 instances")}
    assert world.states("web") == {0: "RUNNING", 1: "RUNNING", 2: "RUNNING"}
    assert set(many.states().values()) == {"same"}


def test_what_is_in_no_file_ends_only_below_the_given_keys(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web"), "b.aurora": service("db"), "c.aurora": service("db", environment="test")}
    many.apply()
    many.texts = {"a.aurora": service("web")}
    assert many.states() == {"www-data/prod/web": "same", "www-data/prod/db": "left", "www-data/test/db": "left"}
    many.remove = ["www-data/prod"]
    assert many.states() == {"www-data/prod/web": "same", "www-data/prod/db": "remove", "www-data/test/db": "left"}
    assert many.carry() == {"service www-data/prod/db": ("done", "killed")}
    many.remove, many.only = ["*"], ["www-data/prod"]
    assert many.states() == {"www-data/prod/web": "same"}


def test_a_failed_update_rolls_back_and_the_rest_waits_or_goes_on(many, world):  # noqa: F811
    many.texts = {f"{name}.aurora": service(name) for name in ("a", "b", "c")}
    many.apply()
    many.texts = {f"{name}.aurora": service(name, command=f"{name} 61") for name in ("a", "b", "c")}

    def fate(task):
        return "TASK_FAILED" if "b 61" in task["assignedTask"]["task"]["executorConfig"]["data"] else "TASK_RUNNING"

    world.fate = fate
    found = many.apply()
    assert [status for status, _said in found.values()] == ["done", "failed", "left out"]
    assert found["service www-data/prod/b"][1].startswith("ROLLED_BACK")
    assert world.states("b") == {0: "RUNNING", 1: "RUNNING"}
    assert list(many.states().values()) == ["same", "update", "update"]
    assert [status for status, _said in many.apply(keep_going=True).values()] == ["failed", "done"]


def test_a_run_that_was_cut_off_is_taken_up_again(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web", instances=5)}
    many.apply()
    many.texts = {"a.aurora": service("web", instances=5, command="sleep 61")}
    many.plan()
    assert many.carry(times=2)["service www-data/prod/web"][0] == "going"
    state, why = many.plan()["www-data/prod/web"]
    assert (state, why.partition(",")[0]) == ("update", "update already in progress")
    assert many.carry() == {"service www-data/prod/web": ("done", "updated, 5 instances")}
    # One that only ends instances, and one that has just ended the only instance.
    for instances, command in ((1, "sleep 61"), (1, "sleep 62")):
        many.texts = {"a.aurora": service("web", instances=instances, command=command)}
        many.plan()
        many.carry(times=1)
        assert many.plan()["www-data/prod/web"][1].startswith("update already in progress")
        assert many.carry()["service www-data/prod/web"][0] == "done"


def test_a_run_waits_for_another_scheduler_to_lead(many, monkeypatch, tmp_path, capsys):
    from aurora.client import client
    from aurora.client.deploy import apply
    from aurora.client.exit_codes import NETWORK, Exit

    def nobody(_cluster):
        raise Exit(NETWORK, "none leads")

    def slice_of():
        given = {
            "keep": str(tmp_path / "plan.json"),
            "id": "x",
            "seconds": 20,
            "timeout": 60,
            "at_once": 1,
            "keep_going": False,
        }
        monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(given)))
        apply.main()
        found = json.loads(capsys.readouterr().out)
        return found["more"], found["away"], [at["status"] for at in found["steps"].values()]

    many.texts = {"a.aurora": service("web"), "b.aurora": service("db")}
    many.plan()
    (tmp_path / "plan.json").write_text(json.dumps(many.kept))
    with monkeypatch.context() as patched:
        patched.setattr(client, "find_scheduler", nobody)
        assert slice_of() == (True, "none leads", ["waiting", "waiting"])
    assert slice_of() == (False, "", ["done", "done"])


def test_an_update_to_something_else_is_left_to_who_began_it(many, world):  # noqa: F811
    many.texts = {"a.aurora": service("web", instances=5)}
    many.apply()
    many.texts = {"a.aurora": service("web", instances=5, command="sleep 61")}
    many.plan()
    many.carry(times=1)
    many.texts = {"a.aurora": service("web", instances=5, command="sleep 62")}
    state, why = many.plan()["www-data/prod/web"]
    assert (state, why.startswith("a different update, started by ")) == ("refused", True)


def test_what_somebody_changed_by_hand_is_set_right(many, run):  # noqa: F811
    many.texts = {"a.aurora": service("web", instances=3)}
    many.plan()
    assert run("job", "create", "example/www-data/prod/web", "a.aurora")[0] == 0  # between plan and change
    assert many.carry()["service www-data/prod/web"][0] == "done"
    assert run("job", "kill", "example/www-data/prod/web/1")[0] == 0
    assert run("job", "add", "example/www-data/prod/web/0", "2")[0] == 0
    assert many.plan()["www-data/prod/web"] == ("update", "add instances [1]; remove instances [3-4]")
    many.carry()
    assert many.states() == {"www-data/prod/web": "same"}


def test_a_job_of_that_name_with_other_settings_is_not_taken_for_ours(many, run):  # noqa: F811
    many.texts = {"a.aurora": service("web", command="sleep 61")}
    many.plan()
    many.texts = {"a.aurora": service("web")}
    many.read()
    assert run("job", "create", "example/www-data/prod/web", "a.aurora")[0] == 0
    status, said = many.carry()["service www-data/prod/web"]
    assert (status, "already exists" in said) == ("failed", True)


def test_a_job_that_ends_runs_once_for_each_version(many, world, monkeypatch):  # noqa: F811
    many.texts = {"a.aurora": service("load").replace("Service(", "Job(")}
    world.fate = lambda _task: "TASK_FINISHED"
    assert many.apply() == {"job www-data/prod/load": ("done", "finished")}
    monkeypatch.setattr("getpass.getuser", lambda: "somebody else")
    assert many.plan() == {"www-data/prod/load": ("same", "already finished")}
    many.texts = {"a.aurora": many.texts["a.aurora"].replace("sleep 60", "sleep 61")}
    assert many.plan() == {"www-data/prod/load": ("create", "previously ran with different settings")}


def test_a_role_without_a_limit_gets_its_first_quota(many, world):  # noqa: F811
    def write(instances, cpu=None):
        web = service("web", instances=instances).replace("Service(", "Service(tier='preferred', ")
        quota = f"quotas = {{'www-data': Resources(cpu={cpu}, ram=GB, disk=GB)}}\n"
        many.texts = {"a.aurora": web.replace("cpu=0.1", "cpu=0.25") + (quota if cpu else "")}

    write(4)
    assert many.apply()["service www-data/prod/web"][0] == "done"
    write(4, cpu=0.5)
    assert many.plan()["www-data"][1].startswith("too low for the role's production jobs")
    write(2, cpu=0.5)  # the scheduler takes this quota only after the update
    assert {status for status, _said in many.apply().values()} == {"done"}
    assert world.scheduler.quotas.known["www-data"]["numCpus"] == 0.5
    write(3)
    assert many.plan()["www-data/prod/web"][1].startswith("exceeds the quota of www-data")


def test_tasks_that_find_no_agent_fail_the_job_with_the_reason(many):
    many.texts = {"a.aurora": service("web").replace("cpu=0.1", "cpu=100")}
    many.plan()
    found = many.carry(timeout=-1)
    status, said = found["service www-data/prod/web"]
    assert (status, "Insufficient: CPU" in said) == ("failed", True), said


@pytest.fixture
def real(run, monkeypatch):  # noqa: F811
    """A scheduler with cron jobs and quotas, which answers as the test says."""
    from aurora.client import client

    found = Double({**RESULTS, "getRoleSummary": "roleSummaryResult"})
    found.answers["getRoleSummary"] = {"summaries": [{"role": "www-data", "cronJobCount": 1}]}
    found.answers["populateJobConfig"] = lambda description: {"taskConfig": description["taskConfig"]}
    monkeypatch.setattr(client.Api, "send", lambda _api, name, body: found.send(name, body))
    return found


def test_cron_jobs_and_quotas_become_what_the_files_say(many, real):
    night = service("night").replace("Service(", "Job(cron_schedule='0 3 * * *', ")
    quota = (
        "quotas = {'www-data': Resources(cpu=4, ram=2*GB, disk=10*GB), 'west/ops': Resources(cpu=1, ram=GB, disk=GB)}\n"
    )
    many.texts = {"a.aurora": night, "b.aurora": quota}
    assert many.states() == {"www-data": "create", "www-data/prod/night": "create"}
    assert many.carry() == {
        "quota www-data": ("done", "set"),
        "cron www-data/prod/night": ("done", "scheduled"),
    }
    (limit,), (job,) = real.of("setQuota"), real.of("scheduleCronJob")
    assert limit["quota"]["resources"] == [{"numCpus": 4.0}, {"ramMb": 2048}, {"diskMb": 10240}]

    old = {**job["description"], "cronCollisionPolicy": "KILL_EXISTING"}
    other = {**old, "key": {**old["key"], "name": "other"}}
    real.answers |= {"getJobs": {"configs": [old, other]}, "getQuota": {"quota": limit["quota"]}}
    many.remove = ["www-data"]
    assert many.states() == {"www-data": "same", "www-data/prod/night": "same", "www-data/prod/other": "remove"}
    many.texts = {"a.aurora": night.replace("0 3", "0 4"), "b.aurora": quota.replace("cpu=4", "cpu=5")}
    assert many.plan() == {
        "www-data": ("update", "numCpus 4 -> 5"),
        "www-data/prod/night": ("update", "the new settings will apply from the next run"),
        "www-data/prod/other": ("remove", "not in any job file"),
    }
    assert '+  "cronSchedule": "0 4 * * *",' in many.rows[1].change.splitlines()
    assert {said for _status, said in many.carry().values()} == {"set", "scheduled", "descheduled"}
