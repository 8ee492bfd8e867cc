# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job revert`, on a scheduler in the same process. A version is the number of seconds that the job sleeps."""

import random
import re

import pytest
import test_commands
from test_commands import KEY, ok

run, world = test_commands.run, test_commands.world


def versions(world):
    tasks = [task["assignedTask"] for task in world.scheduler.tasks("RUNNING")]
    return {task["instanceId"]: int(re.search(r"sleep (\d+)", str(task["task"]))[1]) for task in tasks}


def deploy(run, version, count, only=""):
    run.write(seconds=version, instances=count)
    return run("update", "start", "--wait", KEY + only, "jobs.aurora")


def test_revert_shows_the_difference_and_needs_no_file(run, world, tmp_path):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    (tmp_path / "jobs.aurora").unlink()
    shown = ok(run("job", "revert", KEY, "--dry-run"))
    assert re.search(
        r'update instances: \[0-1\]\n.*\n-\s+"cmdline": "sleep 2",\n\+\s+"cmdline": "sleep 1",\n', shown, re.S
    )
    assert versions(world) == {0: 2, 1: 2}
    out = ok(run("job", "revert", KEY))
    assert (out.startswith(shown), out.endswith(f"ROLLED_FORWARD\nJob {KEY} reverted successfully\n")) == (True, True)
    assert versions(world) == {0: 1, 1: 1}
    ok(run("job", "revert", KEY))
    assert versions(world) == {0: 2, 1: 2}


@pytest.mark.parametrize(
    ("history", "former"),
    [
        pytest.param([(1, 2), (2, 4)], {0: 1, 1: 1}, id="grown"),
        pytest.param([(1, 3), (2, 1)], {0: 1, 1: 1, 2: 1}, id="shrunk"),
        pytest.param([(1, 2), (1, 4)], {0: 1, 1: 1}, id="only grown"),
        pytest.param([(1, 3), (1, 1)], {0: 1, 1: 1, 2: 1}, id="only shrunk"),
        pytest.param([(1, 3), (2, 3, "/1")], {0: 1, 1: 1, 2: 1}, id="canary"),
        pytest.param([(1, 3), (2, 3, "/0"), (2, 3)], {0: 1, 1: 1, 2: 1}, id="canary and then all"),
        pytest.param([(1, 3), (2, 3, "/0"), (3, 4)], {0: 2, 1: 1, 2: 1}, id="two versions before"),
        pytest.param([(1, 2), (2, 2, "/0"), (3, 2, "/1")], {0: 2, 1: 1}, id="another version beside"),
        pytest.param([(1, 2), (2, 2), "add {}/0 1"], {0: 1, 1: 1, 2: 1}, id="added since"),
        pytest.param([(1, 3), (2, 3), "kill {}/1"], {0: 1, 2: 1}, id="killed since"),
        pytest.param([(1, 3), (2, 3, "/0"), "revert {}"], {0: 2, 1: 1, 2: 1}, id="canary reverted"),
        pytest.param([(1, 3), (2, 3, "/0"), (1, 3)], {0: 2, 1: 1, 2: 1}, id="canary withdrawn"),
        pytest.param([(1, 3), (2, 3), "kill {}/1", (2, 3)], {0: 1, 1: 1, 2: 1}, id="gap refilled"),
        pytest.param([(1, 3), "kill {}/1", (2, 3)], {0: 1, 1: 1, 2: 1}, id="gap filled by the release"),
        pytest.param([(1, 2), (2, 2, "/0"), (3, 2), "revert {}"], {0: 3, 1: 3}, id="revert of two updates"),
    ],
)
def test_what_returns(run, world, history, former):
    for step in history:
        ok(run("job", *step.format(KEY).split()) if isinstance(step, str) else deploy(run, *step))
        world.turns()
    ok(run("job", "revert", KEY))
    assert versions(world) == former


def test_revert_that_fails_explains_itself(run, world):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    world.fate = lambda task: "TASK_FAILED" if "sleep 1" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    code, out, err = run("job", "revert", KEY)
    assert (code, "successfully" in out, "\nInstance 0 FAILED on h1: " in err) == (4, False, True)
    assert versions(world) == {0: 2, 1: 2}


def test_without_a_former_version_nothing_changes(run, world):
    def refusal():
        before = versions(world)
        code, out, err = run("job", "revert", KEY)
        assert (code != 0, out, versions(world)) == (True, "", before)
        return err

    assert "has no active tasks" in refusal()
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    assert "remembers no successful update" in refusal()
    ok(run("job", "killall", KEY))
    ok(deploy(run, 1, 2))
    assert "has no version before its last successful update" in refusal()
    run.write(seconds=2)
    ok(run("update", "start", KEY, "jobs.aurora"))
    assert "run `aurora update rollback`" in refusal()


def test_update_that_was_rolled_back_is_skipped(run, world):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    world.fate = lambda task: "TASK_FAILED" if "sleep 3" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    assert deploy(run, 3, 2)[0] == 4
    code, _out, err = run("job", "revert", KEY)
    assert (code, "Skipping the later update" in err, versions(world)) == (0, True, {0: 1, 1: 1})


def fail_update(run, world, tmp_path, version, count=2):
    """Its first batch crashes, and stays."""
    world.fate = lambda task: "TASK_FAILED" if f"sleep {version}" in str(task["assignedTask"]) else "TASK_RUNNING"
    run.write(seconds=version, instances=count)
    file = tmp_path / "jobs.aurora"
    file.write_text(file.read_text().replace("batch_size=2", "batch_size=1, rollback_on_failure=False"))
    assert "is FAILED" in run("update", "start", "--wait", KEY, "jobs.aurora")[2]


@pytest.mark.parametrize("failed", [[(3, 2)], [(3, 4)], [(3, 1)], [(3, 2), (4, 2)]], ids=str)
def test_revert_after_failed_updates_returns_to_the_last_good_version(run, world, tmp_path, failed):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    for version, count in failed:
        fail_update(run, world, tmp_path, version, count)
    assert ok(run("job", "revert", KEY)).count("and which is FAILED\n") == len(failed)
    assert versions(world) == {0: 2, 1: 2}
    ok(run("job", "revert", KEY))
    assert versions(world) == {0: 1, 1: 1}


def test_a_failed_update_fails_again_while_its_version_crashes(run, world, tmp_path):
    ok(deploy(run, 2, 1))
    fail_update(run, world, tmp_path, 3, 1)
    code, out, err = run("update", "start", "--wait", KEY, "jobs.aurora")
    assert (code, "unchanged" in out, "is FAILED, and instance 0" in err) == (20, True, True), err

    world.fate = lambda _task: "TASK_RUNNING"
    ok(run("job", "killall", KEY))
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    assert "unchanged" in ok(run("update", "start", "--wait", KEY, "jobs.aurora"))


def test_revert_passes_over_a_failed_version_that_was_mended(run, world, tmp_path):
    ok(deploy(run, 2, 2))
    fail_update(run, world, tmp_path, 3)
    ok(deploy(run, 4, 2))
    ok(run("job", "revert", KEY))
    assert versions(world) == {0: 2, 1: 2}


@pytest.mark.parametrize(("turns", "former"), [(0, 1), (1, 2), (2, 2), (3, 2)])
def test_aborted_update_is_undone_if_it_has_changed_something(run, world, turns, former):
    for version in (1, 2):
        ok(deploy(run, version, 3))
    run.write(seconds=3, instances=3)
    ok(run("update", "start", KEY, "jobs.aurora"))
    world.turns(turns)
    ok(run("update", "abort", KEY))
    world.turns()
    ok(run("job", "revert", KEY))
    assert versions(world) == dict.fromkeys(range(3), former)


@pytest.mark.parametrize(("version", "forgotten"), [(5, False), (2, False), (5, True)])
def test_revert_does_not_reach_into_a_former_job(run, world, version, forgotten):
    for former in (1, 2):
        ok(deploy(run, former, 2))
    ok(run("job", "killall", KEY))
    run.write(seconds=version)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    ok(run("job", "restart", "--watch-secs=0", KEY))
    for task in world.scheduler.tasks("KILLED") if forgotten else ():
        world.scheduler.forget(task)
    code, out, err = run("job", "revert", KEY)
    assert (code, out, versions(world)) == (6, "", {0: version, 1: version})
    assert ("runs a version of update" if forgotten else "was created again") in err
    ok(deploy(run, 6, 2))
    ok(run("job", "revert", KEY))
    assert versions(world) == {0: version, 1: version}


def test_failed_first_update_has_nothing_before_it(run, world, tmp_path):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    ok(run("job", "killall", KEY))
    fail_update(run, world, tmp_path, 3)
    code, _out, err = run("job", "revert", KEY)
    assert (code, "has no version before its update" in err) == (6, True)


def test_an_instance_whose_past_is_forgotten_is_refused(run, world):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    ok(run("job", "add", "--wait-until=RUNNING", f"{KEY}/0", 1))
    ok(run("job", "restart", "--watch-secs=0", KEY))
    for task in world.scheduler.tasks("KILLED"):
        world.scheduler.forget(task)
    code, _out, err = run("job", "revert", KEY)
    assert (code, "do not say what instances [2] ran" in err, versions(world)) == (6, True, {0: 2, 1: 2, 2: 2})


def list_ids(world):
    return [update["id"] for update in reversed(world.scheduler.updates.find({}, earlier=True))]


@pytest.mark.parametrize("canary", ["/0", "/1"])
def test_a_canary_whose_update_is_forgotten_is_refused(run, world, canary):
    for step in [(1, 3), (2, 3, canary), (2, 3)]:
        ok(deploy(run, *step))
    world.scheduler.updates.history.clear()
    for task in world.scheduler.tasks("KILLED"):
        world.scheduler.forget(task)
    code, out, err = run("job", "revert", KEY)
    assert (code, out, versions(world)) == (6, "", {0: 2, 1: 2, 2: 2})
    assert f"Instances [{canary[1]}] had the version of update" in err


@pytest.mark.parametrize(
    ("history", "goal", "expected"),
    [
        pytest.param([(1, 2), (2, 2), (3, 2)], 0, [1, 1], id="two back"),
        pytest.param([(1, 2), (2, 4), (3, 1)], 0, [1, 1], id="grown and shrunk"),
        pytest.param([(1, 2), (2, 3), (3, 1)], 1, [2, 2, 2], id="to a larger job"),
        pytest.param([(1, 2), (1, 3), (2, 2)], 1, [1, 1, 1], id="to an update that only added"),
        pytest.param([(1, 3), (1, 2), (2, 3)], 1, [1, 1], id="to an update that only removed"),
        pytest.param([(1, 2), (2, 2, "/0"), (2, 2), (3, 2)], 1, [2, 1], id="to a canary"),
        pytest.param([(1, 2), (2, 2, "/0"), (2, 2), (3, 2)], 2, [2, 2], id="to the rest after a canary"),
        pytest.param([(1, 2), (2, 2), "revert {}"], 1, [2, 2], id="forward again"),
        pytest.param([(1, 2), (2, 2), "add {}/0 1"], 0, [1, 1, 1], id="added since"),
        pytest.param([(1, 3), (2, 3), "kill {}/2"], 0, [1, 1], id="killed since"),
        pytest.param([(1, 3), "kill {}/2", (2, 3)], 0, [1, 1, 1], id="killed and back"),
        pytest.param([(1, 3), (2, 3, "/1"), "kill {}/1", (3, 3)], 0, [1, 1, 1], id="canary killed and back"),
    ],
)
def test_to_returns_to_the_state_after_an_update(run, world, history, goal, expected):
    for step in history:
        ok(run("job", *step.format(KEY).split()) if isinstance(step, str) else deploy(run, *step))
        world.turns()
    command = ("job", "revert", KEY, "--to", list_ids(world)[goal])
    assert ok(run(*command)).startswith(f"Returning to update {command[-1]}, which ")
    assert versions(world) == dict(enumerate(expected))
    made = list_ids(world)
    assert ("is already as" in ok(run(*command)), list_ids(world)) == (True, made)


def test_to_passes_over_unfinished_updates_and_never_goes_to_one(run, world, tmp_path):
    ok(deploy(run, 1, 2))
    world.fate = lambda task: "TASK_FAILED" if "sleep 2" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    assert deploy(run, 2, 2)[0] == 4
    fail_update(run, world, tmp_path, 3)
    run.write(seconds=4, instances=3)
    ok(run("update", "start", KEY, "jobs.aurora"))
    world.turns(3)
    ok(run("update", "abort", KEY))
    world.turns()
    good, *others = list_ids(world)
    for name, status in zip(others, ["ROLLED_BACK", "FAILED", "ABORTED"], strict=True):
        code, out, err = run("job", "revert", KEY, "--to", name)
        assert (code, out, f"is {status}, so the job has never" in err) == (6, "", True)
    ok(run("job", "revert", KEY, "--to", good, "--dry-run"))
    assert versions(world)[0] == 4
    ok(run("job", "revert", KEY, "--to", good))
    assert versions(world) == {0: 1, 1: 1}


def test_to_refuses_an_update_of_another_job_and_a_forgotten_one(run, world):
    ok(run("update", "start", KEY.replace("hello", "web"), "jobs.aurora"))
    for version in (1, 2):
        ok(deploy(run, version, 2))
    others, forgotten, _latest = list_ids(world)
    world.scheduler.updates.history.clear()
    for name in (others, forgotten):
        code, out, err = run("job", "revert", KEY, "--to", name)
        assert (code, out, f"has no update {name}" in err) == (6, "", True)


@pytest.mark.parametrize("forgotten", [False, True])
@pytest.mark.parametrize("start", ["job create", "update start"])
def test_to_does_not_reach_into_a_former_job(run, world, start, forgotten):
    ok(deploy(run, 1, 2))
    ok(run("job", "killall", KEY))
    run.write(seconds=2)
    ok(run(*start.split(), KEY, "jobs.aurora"))
    world.turns()
    ok(deploy(run, 3, 2))
    for task in world.scheduler.tasks("KILLED") if forgotten else ():
        world.scheduler.forget(task)
    code, _out, err = run("job", "revert", KEY, "--to", list_ids(world)[0])
    assert (code, "was created again after" in err, versions(world)) == (6, True, {0: 3, 1: 3})


def test_to_finds_the_copy_of_an_added_instance_that_is_gone(run, world):
    for step in [(1, 2), (2, 3, "/2")]:
        ok(deploy(run, *step))
    for step in (("add", f"{KEY}/2", 1), ("kill", f"{KEY}/2")):
        ok(run("job", *step))
        world.turns()
    ok(run("job", "revert", KEY, "--to", list_ids(world)[0]))
    assert {*versions(world).values()} == {1}


def test_to_does_not_mix_a_former_job_with_a_larger_new_one(run, world):
    for version in (1, 2):
        ok(deploy(run, version, 2))
    ok(run("job", "killall", KEY))
    run.write(seconds=3, instances=3)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    ok(deploy(run, 4, 3))
    for task in world.scheduler.tasks("KILLED"):
        world.scheduler.forget(task)
    code, _out, err = run("job", "revert", KEY, "--to", list_ids(world)[0])
    assert (versions(world), code, "was created again after" in err) == ({0: 4, 1: 4, 2: 4}, 6, True)


@pytest.mark.parametrize("added", [0, 1])
def test_to_passes_over_a_canary_that_was_killed(run, world, added):
    for step in [(1, 3), (2, 3), (3, 3, "/2")]:
        ok(deploy(run, *step))
    ok(run("job", "kill", f"{KEY}/2"))
    if added:
        ok(run("job", "add", f"{KEY}/0", added))
    world.turns()
    ok(run("job", "revert", KEY, "--to", list_ids(world)[0]))
    assert versions(world) == dict.fromkeys(range(2 + added), 1)


class Model:
    """The versions of four instances, and a copy of them from before the last release."""

    def __init__(self):
        self.now, self.before, self.released = dict.fromkeys(range(4), 1), None, None

    def deploy(self, version, instances):
        if any(self.now.get(instance) != version for instance in instances):
            if version != self.released:
                self.before, self.released = self.now, version
            self.now = self.now | dict.fromkeys(instances, version)

    def kill(self, instance):
        self.now = {i: version for i, version in self.now.items() if i != instance}

    def revert(self):
        """Return whether the copy gives a version for each instance, and differs."""
        former = {i: version for i, version in (self.before or {}).items() if i in self.now}
        if len({*former.values()}) == 1:
            former = dict.fromkeys(self.now, former[0])
        if former.keys() != self.now.keys() or former == self.now:
            return False
        self.now, self.before, self.released = former, self.now, None
        return True


@pytest.mark.parametrize("seed", range(6))
def test_drawn_histories_agree_with_a_plain_model(run, world, seed):
    chance, model, story = random.Random(seed), Model(), []
    ok(deploy(run, 1, 4))
    for verb in [*chance.choices(["update", "canary", "kill", "revert"], [2, 3, 1, 3], k=12), "revert"]:
        version, instance = chance.randint(1, 3), chance.choice(sorted(model.now))
        story.append((verb, version, instance))
        if verb == "update" and {*model.now.values()} != {version}:
            ok(deploy(run, version, 4))
            model.deploy(version, range(4))
        elif verb == "canary":
            ok(deploy(run, version, 4, f"/{instance}"))
            model.deploy(version, [instance])
        elif verb == "kill":
            ok(run("job", "kill", f"{KEY}/{1 + instance % 2}"))
            model.kill(1 + instance % 2)
        elif verb == "revert":
            code, _out, err = run("job", "revert", KEY)
            assert code == (0 if model.revert() else 6), (story, err)
        assert versions(world) == model.now, story
        for task in world.scheduler.tasks("KILLED") if seed % 2 else ():
            world.scheduler.forget(task)
