# SPDX-License-Identifier: GPL-3.0-or-later
"""What a pipeline gives `jobs` neither widens a removal nor shows a secret."""

from __future__ import annotations

import base64
import errno
import json
import os
import shlex
from urllib.parse import quote, quote_plus

import pytest
from ansible.errors import AnsibleActionFail
from ansible_collections.aurora.cluster.plugins.action.aurora_jobs import read_options, write_plan_file
from ansible_collections.aurora.cluster.plugins.module_utils._generated_passwords import generate_password
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.secrets import Secrets


def test_an_empty_last_part_does_not_mean_the_whole_role():
    with pytest.raises(AnsibleActionFail, match="jobs_remove: www-data/ ends in a slash"):
        read_options({"src": "jobs", "remove": "www-data/prod, www-data/"})


@pytest.mark.parametrize("change", [str, quote, quote_plus, shlex.quote])
def test_a_secret_is_hidden_in_an_address_and_in_a_command(change):
    secret = "!correct' horse/^"
    shown = Secrets({secret}).hide_in_change(f'+ "cmdline": {json.dumps(f"run {change(secret)} now")}')
    assert ("correct" in shown, "horse" in shown, "now" in shown) == (False, False, True), shown


@pytest.mark.parametrize("before", [b"", b"a:", b"an:", b"anna:", b"bob:"])
@pytest.mark.parametrize("encode", [base64.b64encode, base64.urlsafe_b64encode, base64.b16encode])
@pytest.mark.parametrize("secret", ["?horse>>battery?", "~pferd~ülä", "hunter2"])
def test_an_error_and_a_tasks_output_hide_an_encoded_secret(secret, encode, before):
    text = f"rejected Basic {encode(before + secret.encode()).decode()}"
    shown = Secrets({secret}).hide_in_answer({"errors": [text], "lines": [text]})
    start, hidden, rest = shown["errors"][0].partition("(secret)")
    assert (shown["lines"], hidden, len(rest.rstrip("=")) <= 1) == (shown["errors"], "(secret)", True)
    assert len(start) <= len("rejected Basic ") + len(encode(before))


@pytest.mark.parametrize("piece", ["t7Kq2xVw", "t7Kq2xVw9z", "ann:t7Kq2xVw9z@db"])
def test_an_error_and_a_tasks_output_hide_a_piece_of_a_secret(piece):
    text = f"web.aurora:3: invalid literal for int(): '{piece}' of the shop"
    shown = Secrets({"db://ann:t7Kq2xVw9z@db/shop"}).hide_in_answer({"errors": [text], "lines": ["", text]})
    hidden = text.replace(piece, "(secret)")
    assert shown == {"errors": [hidden], "lines": ["", hidden]}


def test_a_full_disk_leaves_no_half_plan(tmp_path, monkeypatch):
    def dump(_plan, stream, **_how):
        stream.write("{")
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(json, "dump", dump)
    with pytest.raises(AnsibleActionFail, match=r"jobs_plan_file: cannot write .*plan\.json: No space left"):
        write_plan_file(str(tmp_path / "plan.json"), {"plan": []})
    assert not (tmp_path / "plan.json").exists()


def test_base64_is_hidden_across_lines():
    text = base64.encodebytes((secret := "correct horse battery staple " * 3 + "end").encode())
    shown = Secrets({secret}).hide_in_answer({"errors": [repr(text)], "lines": text.decode().splitlines()})
    assert shown == {"errors": [r"b'(secret)\n(secret)\n'"], "lines": ["(secret)", "(secret)"]}


@pytest.mark.parametrize("name", ["errors", "msg", "why", "said", "module_stderr"])
def test_an_encoded_piece_of_a_secret_is_hidden(name):
    login = base64.b64encode(b"ann:t7Kq2xVw9z").decode()
    shown = Secrets({"db://ann:t7Kq2xVw9z@db/shop"}).hide_in_answer({name: f"rejected Basic {login}"})
    assert shown == {name: "rejected Basic (secret)o="}


def test_the_indentation_of_a_secret_is_not_hidden():
    lines = ['  File "a.py"', "            foo(bar)", "            ^^^^"]
    secret = json.dumps({"a": {"b": {"key": "t7Kq2xVw9z"}}}, indent=4)
    assert Secrets({secret}).hide_in_answer({"lines": lines}) == {"lines": lines}


@pytest.mark.parametrize(
    ("secrets", "old", "new", "shown"),
    [
        ({"other"}, "run --key hunter2 now", "run now", "run (hidden) (hidden) now"),
        (set(), "run hunter2", "run $AURORA_SECRETS", "run (hidden)"),
        pytest.param(set(), f"run {generate_password()}", "run", "run (hidden)", id="generated"),
        (set(), "run db://ann:hunter2@host/shop", "run", "run db://(secret)@host/shop"),
        (set(), "run $AURORA_SECRETS former", "run $AURORA_SECRETS", "run $AURORA_SECRETS former"),
    ],
)
def test_the_old_line_does_not_show_a_secret_that_was_taken_out(secrets, old, new, shown):
    hider = Secrets(secrets)
    rows = [{"change": hider.hide_in_change(f'-  "cmdline": "{old}",\n+  "cmdline": "{new}",')}]
    hider.hide_unknown_words(rows, [f"Process(cmdline='{new}')"])
    assert rows == [{"change": f'-  "cmdline": "{shown}",\n+  "cmdline": "{new}",'}]
