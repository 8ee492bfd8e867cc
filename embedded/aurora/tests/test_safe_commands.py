# SPDX-License-Identifier: GPL-3.0-or-later
"""What keeps a command from doing more than was meant, on a double that answers each call with what the test says."""

import itertools
import time

import pytest
import test_more_commands
from test_commands import KEY, ok
from test_more_commands import task

run, double = test_more_commands.run, test_more_commands.double


@pytest.fixture
def fast_clock(monkeypatch):
    """Ten seconds pass at each look at the clock."""
    monkeypatch.setattr(time, "monotonic", itertools.count(step=10).__next__)
    monkeypatch.setattr(time, "sleep", lambda _seconds: None)


@pytest.mark.parametrize(
    "words",
    [
        ["scheduler_delete_recovery_tasks", "example", ""],
        ["scheduler_delete_recovery_tasks", "example", " , "],
        *(
            ["prune_tasks", "example", option]
            for option in ("--role=", "--role= ", "--env=", "--states=", "--states=,")
        ),
        *(["prune_tasks", "example", option] for option in ("--limit=0", "--limit=-1", "--states=KILLED,RUNNING")),
        ["query", "--shards=", "example"],
        ["query", "--states=", "example"],
        *([name, "example", "--filename=empty"] for name in ("host_drain", "host_activate", "sla_host_drain")),
        ["sla_host_drain", "example", "--hosts=,"],
        ["sla_probe_hosts", "--filename=empty", "example", "95", "30m"],
        ["sla_list_safe_domain", "--include_hosts=", "example", "95", "30m"],
        ["sla_list_safe_domain", "--include_file=empty", "example", "95", "30m"],
        ["update", "list", "example/"],
        ["update", "list", "example", "--user="],
        ["task", "logs", KEY, "--process="],
        ["job", "restart", f"{KEY}/"],
        ["job", "restart", KEY, "--max-total-failures=-1"],
    ],
    ids=" ".join,
)
def test_selection_of_nothing_is_refused_before_any_call(run, double, tmp_path, words):
    (tmp_path / "empty").write_text("# nobody\n")
    code, out, err = run(*words)
    assert (code, out, double.asked) == (6, "", []), err


def test_query_finds_a_job_name_in_all_roles(run, double):
    ok(run("query", "example", "", "api"))
    ((_name, arguments),) = double.asked
    assert (arguments["query"].get("role"), arguments["query"]["jobName"]) == (None, "api")


def test_pruning_without_a_match_is_not_sent(run, double):
    assert ok(run("prune_tasks", "--role=blog", "example")) == "No tasks to prune.\n"
    ((name, arguments),) = double.asked
    assert (name, arguments["query"]["role"]) == ("getTasksWithoutConfigs", "blog")
    assert sorted(arguments["query"]["statuses"]) == ["FAILED", "FINISHED", "KILLED", "LOST"]


def test_kill_gives_up_without_being_asked_to(run, double, fast_clock):
    double.answers["getTasksWithoutConfigs"] = {"tasks": [task(0), task(1)]}
    assert run("job", "killall", KEY)[::2] == (9, "Instances [0] were not killed (timed out after 254 s)\n")
    assert len(double.of("killTasks")) == 1
    assert run("job", "killall", KEY, "--max-total-failures=2")[0] == 4
    assert len(double.of("killTasks")) == 3


@pytest.mark.parametrize(
    ("policy", "warns"),
    [
        ({"countSlaPolicy": {"count": 1, "durationSecs": 60}}, True),
        ({"percentageSlaPolicy": {"percentage": 50.0, "durationSecs": 60}}, True),
        ({"coordinatorSlaPolicy": {"coordinatorUrl": "http://coordinator", "statusKey": "drain"}}, False),
    ],
)
def test_resizing_warns_about_a_policy_that_counts(run, double, policy, warns):
    running = task(0)
    running["assignedTask"]["task"] = {**running["assignedTask"]["task"], "slaPolicy": policy}
    double.answers["getTasksWithoutConfigs"] = lambda query: {"tasks": [] if double.of("killTasks") else [running]}
    for words in (["add", f"{KEY}/0", 1], ["kill", f"{KEY}/0"]):
        code, _out, err = run("job", *words)
        assert (code, "does not change the job's SLA policy" in err) == (0, warns)


def test_drain_that_runs_out_of_time_lists_the_hosts_that_may_have_tasks(run, double, fast_clock, tmp_path):
    modes = {"h0": "DRAINED", "h1": "DRAINING", "h2": "SCHEDULED"}
    double.answers["maintenanceStatus"] = lambda hosts: {
        "statuses": [{"host": host, "mode": modes[host]} for host in hosts["hostNames"]]
    }
    assert run("host_drain", "--hosts=h0,h1,h2", "--unsafe_hosts_file=left", "example")[0] == 9
    assert (tmp_path / "left").read_text() == "h1\nh2\n"
    code, _out, err = run("host_drain", "--hosts=h1", "--unsafe_hosts_file=no/such", "example")
    assert (code, "Cannot write the hosts that were not drained (h1)" in err) == (9, True)


def test_flags_of_apaches_library_are_accepted(run, double):
    flags = ["-v", "-q", "--log_to_stderr", "INFO", "--log_dir=/tmp", "--bypass-leader-redirect", "--app_debug"]
    code, out, err = run("get_cluster_config", *flags, "example")
    assert (code, '"name": "example"' in out, err.count("has no effect")) == (0, True, 3)
    assert run("get_cluster_config", "--log_to_stdrr=INFO", "example")[0] == 6


def test_an_update_is_not_called_unchanged_while_another_may_roll_back(run, double):
    """The upstream scheduler answers so as soon as the other update has replaced the last task."""
    double.answers["getJobUpdateSummaries"] = {"updateSummaries": [{"key": {"job": {}, "id": "first"}}]}
    code, out, err = run("update", "start", "--wait", KEY, "jobs.aurora")
    assert (code, "unchanged" in out, "is being updated; wait for update first" in err) == (10, False, True), err
    assert f"`aurora update wait {KEY} first`" in err
