# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of 2014 do what today's do."""

import pytest
import test_commands
from aurora.client.commands import first_client
from aurora.client.exit_codes import Exit
from test_commands import KEY, ok

run, world = test_commands.run, test_commands.world


@pytest.mark.parametrize(
    ("typed", "today"),
    [
        (
            "create KEY f -E a=b --wait_until=RUNNING -o",
            "job create KEY f --bind=a=b --wait-until=RUNNING --open-browser",
        ),
        ("create KEY f --bind a=b --read-json", "job create KEY f --bind=a=b --read-json"),
        ("diff --from=OTHER KEY f -j", "job diff KEY f --from=OTHER --read-json"),
        ("inspect KEY f --raw --local", "job inspect KEY f --raw"),
        ("open example/www-data", "job open example/www-data"),
        ("start_cron KEY f", "cron start KEY --config=f"),
        ("list_jobs --cluster=example www-data", "job list example/www-data"),
        ("kill --shards=0,2-3 KEY --batch_size 3", "job kill KEY/0,2-3 --batch-size=3"),
        ("killall KEY f", "job killall KEY --config=f"),
        (
            "restart KEY --max_per_shard_failures=1 --restart_threshold 5",
            "job restart KEY --max-per-instance-failures=1",
        ),
        ("status KEY", "job status KEY"),
        ("update KEY f --shards 0 --force", "update start KEY/0 f --wait"),
        ("update -E a=b KEY f", "update start KEY f --bind=a=b --wait"),
        ("cancel_update KEY f", "update abort KEY"),
        ("get_quota --cluster example www-data", "quota get example/www-data"),
        ("status --help", "job status --help"),
    ],
)
def test_each_command_has_one_of_today(capsys, typed, today):
    keys = {"KEY": KEY, "OTHER": "west/www-data/prod/hello"}
    words, wanted = ([keys.get(word, word) for word in text.split()] for text in (typed, today))
    for short, long in keys.items():
        words, wanted = ([word.replace(short, long) for word in some] for some in (words, wanted))
    assert first_client.today(words) == wanted
    assert f"The current equivalent is: aurora {' '.join(wanted)}" in capsys.readouterr().err


def test_command_for_an_agent_stays_as_it_is():
    typed = ["run", "-t", "3", "--user=me", KEY, "ls", "-l", "{{mesos.instance}}"]
    assert first_client.today(typed) == ["task", "run", KEY, "ls -l {{mesos.instance}}", "--threads=3", "--ssh-user=me"]
    typed = ["ssh", "-L", "80:http", KEY, "3", "tail", "-f", "x"]
    assert first_client.today(typed) == ["task", "ssh", f"{KEY}/3", "--command=tail -f x", "--tunnels=80:http"]


@pytest.mark.parametrize(
    "typed",
    ["update start KEY f", "update", "update -h", "update statr KEY", "job status KEY", "version", "--help", ""],
)
def test_what_is_typed_today_stays(capsys, typed):
    assert first_client.today(typed.split()) == typed.split()
    assert capsys.readouterr().err == ""


def test_list_with_schedules_says_what_to_type():
    with pytest.raises(Exit, match="run `aurora cron show"):
        first_client.today(["list_jobs", "--show-cron", "example/www-data"])


def test_life_of_a_job_as_in_2014(run, world):
    assert ok(run("create", "--wait_until=RUNNING", KEY, "jobs.aurora")).startswith("Job create succeeded")
    assert ok(run("status", KEY)).startswith("Active tasks (2):")
    run.write(seconds=61)
    assert "Current state ROLLED_FORWARD" in ok(run("update", KEY, "jobs.aurora"))
    ok(run("kill", "--shards=1", KEY))
    assert world.states() == {0: "RUNNING"}
    ok(run("restart", "--shards", "0", "--watch_secs=0", KEY))
    assert run("restart", "--shards=", KEY)[::2] == (6, "--shards must not be empty\n")
    ok(run("killall", KEY))
    assert world.states() == {}
