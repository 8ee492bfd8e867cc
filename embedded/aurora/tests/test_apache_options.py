# SPDX-License-Identifier: GPL-3.0-or-later
"""All options and defaults against those of Apache Aurora 0.22.0. apache_options.json has command -> spellings -> default."""

import argparse
import json
from pathlib import Path
from unittest import mock

import test_help
from aurora.client import exit_codes
from aurora.executor import settings

parsers = test_help.parsers
APACHE = json.loads(Path(__file__).with_name("apache_options.json").read_text())
LATER = "Apache's program fills in the same values after it has read the command line"
SECONDS = "the same duration, in seconds"
PAUSE = "the client looks more often at first, and sees ended tasks, so no failure falls between two looks"
NO_EFFECT = "the option has no effect here"
# (command, option) -> (our default, why it differs)
DIFFERENCES = {
    ("aurora job restart", "--healthcheck-interval-seconds"): (None, PAUSE),
    ("aurora job restart", "--watch-secs"): (None, "30 too, unless the health check needs longer to fail"),
    ("aurora update start", "--healthcheck-interval-seconds"): (None, "the scheduler judges an update, not the client"),
    ("aurora sla get-job-uptime", "--percentiles"): ("99,95,90,85,75,60,50,30,10", LATER),
    ("aurora sla get-task-up-count", "--durations"): ("1m,10m,1h,12h,7d", LATER),
    ("aurora-admin sla_host_drain", "--default_duration"): (30 * 60, SECONDS),
    ("aurora-admin sla_host_drain", "--force_drain_timeout"): (7 * 24 * 3600, SECONDS),
    ("aurora-admin *", "-q"): (False, NO_EFFECT),
    ("aurora-admin *", "-v"): (False, NO_EFFECT),
    ("thermos_executor", "--mesos-containerizer-path"): (None, NO_EFFECT),
    ("thermos_executor", "--no-create-user"): (None, NO_EFFECT),
    ("thermos_executor", "--stop_timeout_in_secs"): (None, "a job gets the time to stop that it asks for"),
    ("thermos_executor", "--runner-logger-destination"): ("file", LATER),
    ("thermos_executor", "--runner-logger-mode"): ("standard", LATER),
    ("thermos_executor", "--runner-rotate-log-backups"): (5, LATER),
    ("thermos_executor", "--runner-rotate-log-size-mb"): (100, LATER),
}


def find_executor_parser():
    real = argparse.ArgumentParser.parse_args
    with mock.patch.object(argparse.ArgumentParser, "parse_args", autospec=True, side_effect=real) as parse:
        settings.parse([])
    return parse.call_args.args[0]


def test_each_option_exists_and_each_other_default_has_a_reason(parsers):
    ours = {name: [parser] for name, parser in parsers.items()}
    ours["aurora-admin *"] = [parsers[name] for name in APACHE if name in parsers and name.startswith("aurora-admin")]
    ours["thermos_executor"] = [find_executor_parser()]
    assert {*APACHE} - {*ours} == {"aurora-admin help"}  # which becomes --help before the parser sees it
    found, count = {}, 0
    for command in {*APACHE} & {*ours}:
        for parser in ours[command]:
            defaults = {name: action.default for action in parser._actions for name in action.option_strings}
            for spellings, theirs in APACHE[command].items():
                assert {*spellings.split()} <= {*defaults}, (parser.prog, spellings)
                name, count = spellings.split()[0], count + 1
                own, theirs = (None if value in ("", []) else value for value in (defaults[name], theirs))
                if own != theirs:
                    found[command, name] = own
    assert count > 200
    assert found == {key: default for key, (default, _reason) in DIFFERENCES.items()}


def test_exit_codes_have_apaches_numbers():
    names = "BAD_CONFIG FAILED BAD_COMMAND BAD_PARAMETER NETWORK TIMEOUT API_ERROR UNKNOWN AUTH INTERRUPTED"
    assert [getattr(exit_codes, name) for name in names.split()] == [3, 4, 5, 6, 7, 9, 10, 20, 30, 130]
