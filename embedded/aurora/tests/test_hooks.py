# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks of a job file, which run around the calls for its jobs."""

import pytest
import test_commands
from test_commands import JOBS, KEY, ok

run, world = test_commands.run, test_commands.world

HOOKS = """
from gen.apache.aurora.api.ttypes import ResponseCode

class Teller(object):
    def pre_create_job(self, config):
        print('pre', config.job_key(), config.role(), config.instances(), config.job().taskConfig.isService)
        return True

    def post_create_job(self, result, config):
        print('post', result.responseCode == ResponseCode.OK, config.raw().name())

    def err_create_job(self, error, config):
        print('err', error.details[0].message)

    def pre_kill_job(self, job_key, shards=None):  # as the documentation has it
        return raw_input('Kill %s of %s? ' % (shards, job_key.to_path())) == 'yes'


class General(object):
    def generic_hook(self, about, event, method, result, *args, **kw):
        print(event, method, about.job_key.name)
        return True


hooks = [Teller(), General()]
"""


@pytest.fixture
def hooked(run, tmp_path):
    text = JOBS.format(seconds=1, instances=2).replace("service=True, inst", "service=True, enable_hooks=True, inst")
    (tmp_path / "jobs.aurora").write_text(HOOKS + text)
    return run


def test_hooks_run_around_their_call(hooked):
    told = ok(hooked("job", "create", KEY, "jobs.aurora")).splitlines()
    assert told[:4] == [
        f"pre {KEY} www-data 2 True",
        "pre create_job hello",
        "post True hello",
        "post create_job hello",
    ]
    code, out, _err = hooked("job", "create", KEY, "jobs.aurora")
    assert (code, "\nerr Job already exists: www-data/prod/hello\n" in out) == (4, True)
    assert "pre start_job_update hello\npost start_job_update hello" in ok(
        hooked("update", "start", KEY, "jobs.aurora")
    )
    assert "pre" not in ok(hooked("job", "create", KEY.replace("hello", "web"), "jobs.aurora"))  # has them not enabled


def test_hook_may_stop_the_call(hooked, monkeypatch):
    ok(hooked("job", "create", KEY, "jobs.aurora"))
    for answer, ending in (("no", 20), ("yes", 0)):
        monkeypatch.setattr("builtins.input", lambda _question, answer=answer: answer)
        code, _out, err = hooked("job", "kill", f"{KEY}/0", "--config", "jobs.aurora")
        assert (code, "Pre hooks stopped call to kill_job" in err) == (ending, answer == "no")
    assert "Successfully killed" in ok(hooked("job", "killall", KEY))  # without the file there are no hooks


def test_hook_with_a_mistake_is_told_and_stops_the_call(hooked, tmp_path):
    text = (tmp_path / "jobs.aurora").read_text().replace("return True", "1 % 0", 1)
    (tmp_path / "jobs.aurora").write_text(text)
    code, _out, err = hooked("job", "create", KEY, "jobs.aurora")
    assert (code, "Error in pre_create_job of Teller:" in err, "ZeroDivisionError" in err) == (20, True, True)


def test_hooks_do_not_run_against_the_option_that_skips_them(hooked):
    assert hooked("job", "create", KEY, "jobs.aurora", "--skip-hooks=all")[:2] == (6, "")
    ok(hooked("job", "create", KEY.replace("hello", "web"), "jobs.aurora", "--skip-hooks=all"))
