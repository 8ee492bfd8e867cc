# SPDX-License-Identifier: GPL-3.0-or-later
"""The callback brief, as ansible-playbook prints with it in a pipe and in a terminal."""

from __future__ import annotations

import json
import os
import pty
import re
import subprocess
import sys
import termios
from pathlib import Path

import pytest

pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[4]
PLAYS = """
- name: Nothing to do here
  hosts: all
  gather_facts: false
  tasks:
    - {name: A skipped task, ansible.builtin.command: "true", when: false}
    - {name: A quiet task, ansible.builtin.command: "true", changed_when: false}

- name: Deploy
  hosts: all
  gather_facts: false
  tasks:
    - {name: Change one, ansible.builtin.command: sleep 1.2, when: inventory_hostname == 'one', run_once: true}
    - name: Show a table
      aurora.cluster.show:
        lines: ["MACHINE  WHY", "one      changed: LONG"]
      run_once: true
    - {name: Show a word, ansible.builtin.debug: {msg: "hello \\"you\\""}}
"""
FAILING = """
- name: Break
  hosts: one,two
  gather_facts: false
  tasks:
    - block:
        - {name: Recover, ansible.builtin.fail: {msg: not worth a word}, when: inventory_hostname == 'one'}
      rescue:
        - {name: Go on, ansible.builtin.command: "true"}
    - {name: Try, ansible.builtin.fail: {msg: not that either}, ignore_errors: true}
    - block:
        - {name: Install it, ansible.builtin.command: ls /no/such/place}
      rescue:
        - {name: Tell the remedy, ansible.builtin.fail: {msg: "Make room, and run this again."}}

- name: Never reached
  hosts: one,two
  gather_facts: false
  tasks: [{name: Not this, ansible.builtin.command: "true"}]
"""
# A plugin beside the playbook. It sets when lines of progress appear, which would otherwise depend on the computer's load.
PATIENCE = """
from ansible.plugins.callback import CallbackBase
from ansible_collections.aurora.cluster.plugins.plugin_utils._brief import report

report.SILENCE = report.FAILED = {seconds}

class CallbackModule(CallbackBase):
    CALLBACK_VERSION, CALLBACK_TYPE, CALLBACK_NAME = 2.0, "aggregate", "patience"
"""


@pytest.fixture
def play(tmp_path):
    """Return what runs plays with the callback, in a pipe or in a terminal of so many columns."""

    def run(plays: str, *arguments: str, columns: int = 0, patience: int = 3600, **environment: str) -> tuple[int, str]:
        (tmp_path / "callback_plugins").mkdir(exist_ok=True)
        (tmp_path / "callback_plugins/patience.py").write_text(PATIENCE.format(seconds=patience))
        (tmp_path / "play.yml").write_text(plays.replace("LONG", "a-setting-of-a-daemon " * 6))
        known = {name: value for name, value in os.environ.items() if name not in ("CI", "ANSIBLE_STDOUT_CALLBACK")}
        command = [
            "ansible-playbook",
            "-i",
            "one,two,",
            "-c",
            "local",
            "-e",
            f"ansible_python_interpreter={sys.executable}",
        ]
        command += [str(tmp_path / "play.yml"), *arguments]
        environment = {
            **known,
            "TERM": "xterm",
            "PYTHONWARNINGS": "ignore",
            "ANSIBLE_STDOUT_CALLBACK": "aurora.cluster.brief",
            **environment,
        }
        ours, theirs = pty.openpty() if columns else (0, subprocess.PIPE)
        if columns:
            termios.tcsetwinsize(theirs, (24, columns))
        process = subprocess.Popen(command, cwd=ROOT, env=environment, stdout=theirs, stderr=subprocess.STDOUT)
        if not columns:
            return process.wait(), process.stdout.read().decode()
        os.close(theirs)
        said = b""
        while True:
            try:
                said += os.read(ours, 65536)
            except OSError:  # the other side has closed it
                break
        os.close(ours)
        return process.wait(), said.decode().replace("\r\n", "\n")

    return run


def test_a_pipe_gets_what_changed_and_what_was_said(play, tmp_path):
    log = tmp_path / "whole.log"
    status, said = play(PLAYS, ANSIBLE_LOG_PATH=str(log))
    shown = min(str(log), os.path.relpath(log, ROOT), key=len)  # relative where the checkout is near the log
    lines = [re.sub(r"\d+:\d\d|\d+ s", "N", line.rstrip()) for line in said.splitlines()]
    lines[3:5] = sorted(lines[3:5])  # whichever machine was quicker
    assert (status, lines) == (
        0,
        [
            "MACHINE  WHY",
            f"one      changed: {'a-setting-of-a-daemon ' * 6}".rstrip(),
            "",
            'one: hello "you"',
            'two: hello "you"',
            "",
            "[N] Deploy: changed one in N",
            f"[N] Done; changed one. The full output is in {shown}.",
        ],
    )
    kept = log.read_text()
    assert "TASK [A quiet task]" in kept
    assert re.search(r"one +: ok=\d+ +changed=1 ", kept)


def test_a_pipe_gets_a_line_after_a_silence(play):
    _status, said = play(
        "- {name: Deploy, hosts: one, gather_facts: false, tasks: [{name: Wait, command: sleep 3}]}", patience=0
    )
    assert re.search(r"^\[\d+:\d\d\] Deploy: Wait.* …$", said, re.MULTILINE), said


def test_an_error_comes_last_and_once_with_its_cause(play):
    status, said = play(FAILING)
    assert (status, said.count("Make room"), said.count("No such file or directory")) == (2, 1, 1), said
    assert "not worth" not in said
    assert "not that either" not in said
    assert said.endswith("No such file or directory\n\nMake room, and run this again.\n"), said
    assert said.count("ERROR on one, two: Install it\n") == said.count("ERROR") == 1, said
    assert "Failed at: Break; changed one, two." in said
    assert "Never reached" not in said


def make_play(tasks, **keywords):
    return json.dumps([{"name": "Break", "hosts": "one,two", "gather_facts": False, "tasks": tasks, **keywords}])


@pytest.fixture
def fake_ssh(tmp_path):
    """Return what makes the variables of a machine whose ssh prints an error, and exits."""

    def make(error, status):
        (tmp_path / "error").write_text(error)
        (tmp_path / "ssh").write_text(
            f"#!/bin/sh\n[ -t 0 ] || cat >/dev/null\ncat {tmp_path}/error >&2; exit {status}\n"
        )
        (tmp_path / "ssh").chmod(0o755)
        return {"ansible_connection": "ssh", "ansible_ssh_executable": str(tmp_path / "ssh")}

    return make


def test_a_run_that_ends_at_an_ignored_machine_is_not_done(play, fake_ssh):
    ask = {"name": "Ask", "ping": {}, "loop": [1], "ignore_unreachable": True, "when": "inventory_hostname == 'one'"}
    tasks = [{**ask, "vars": fake_ssh("the cable is cut", 255)}, {"debug": {"msg": "went on"}}]
    status, said = play(make_play(tasks, any_errors_fatal=True))
    assert (status, "Done" in said, "went on" in said) == (2, False, False), said
    assert re.search(r"(?s)Failed at: Break;.*ERROR on one: Ask\n.*the cable is cut.*ended the run early", said), said
    status, said = play(make_play(tasks))
    assert (status, "cable" in said, said.endswith("Done; nothing changed.\n")) == (0, False, True), said


@pytest.mark.beyond_core
@pytest.mark.parametrize(
    ("error", "plays", "expected"),
    [("fail", 1, (0, True)), ("fail", 2, (2, False)), ("ping", 2, (0, False))],
    ids=["all is done", "a machine is left out of the next play", "the next play is left out"],
)
def test_a_rescued_run_is_done_only_if_ansible_has_gone_on(play, fake_ssh, error, plays, expected):
    task = {error: {}, "when": "inventory_hostname == 'one'", "ignore_unreachable": True, "vars": fake_ssh("cut", 255)}
    first = json.loads(make_play([{"block": [task], "rescue": [{"debug": {}}]}], any_errors_fatal=True))
    status, said = play(json.dumps([*first, *json.loads(make_play([{"debug": {}}]))][:plays]))
    assert (status, "Done" in said) == expected, said
    assert ("ERROR on one" in said) != ("Done" in said), said


def test_an_error_that_a_later_task_refers_to_is_shown(play):
    tasks = [{"block": [{"fail": {"msg": text}}], "rescue": [{"debug": {}}]} for text in ("harmless", "the cause")]
    _status, said = play(make_play([*tasks, {"fail": {"msg": "It failed; see the error above."}, "run_once": True}]))
    assert (said.endswith("the cause\n\nIt failed; see the error above.\n"), "harmless" in said) == (True, False), said


@pytest.mark.beyond_core
def test_imports_belong_to_their_block_and_rescue(play, tmp_path):
    for name in ("recovered", "advice"):
        (tmp_path / f"{name}.yml").write_text(f"- fail: {{msg: the {name}}}")
    tasks = [
        {"block": [{"import_tasks": "recovered.yml"}], "rescue": [{"debug": {}}]},
        {"block": [{"fail": {"msg": "the cause"}}], "rescue": [{"import_tasks": "advice.yml"}]},
    ]
    _status, said = play(make_play(tasks))
    assert (said.endswith("the cause\n\nthe advice\n"), "recovered" in said) == (True, False), said


@pytest.mark.beyond_core
def test_a_full_disk_gets_a_message_instead_of_a_traceback(play, fake_ssh):
    start = 'Traceback (most recent call last):\n  File "<stdin>", line 255, in _ansiballz_main\n'
    variables = fake_ssh(f"{start}OSError: [Errno 28] No space left on device\n", 1)
    _status, said = play(make_play([{"ping": {}, "vars": variables}]))
    assert ("a disk is full" in said, "df -i" in said, "Traceback" in said) == (True, True, False), said


def test_a_loop_shows_the_error_of_each_failed_item(play):
    task = "{ansible.builtin.command: 'ls {{ item }}', loop: [/no/first, /, /no/second]}"
    status, said = play(f"- {{hosts: one, gather_facts: false, tasks: [{task}]}}", LC_ALL="C.UTF-8")
    assert status == 2
    assert re.findall(r"cannot access '(.*)': No such file", said) == ["/no/first", "/no/second"], said


def test_with_v_it_is_ansibles_own_form(play):
    outputs = [play(PLAYS, "-v", ANSIBLE_STDOUT_CALLBACK=name)[1] for name in ("aurora.cluster.brief", "default")]
    told = [
        set(re.sub(r'"(delta|end|start)": "[^"]*"|(delta|end|start): .*', "", text).splitlines()) for text in outputs
    ]
    assert "TASK [A quiet task] " in outputs[0]
    assert told[0] == told[1]


def test_a_terminal_says_what_is_going_on_and_keeps_no_trace_of_it(play):
    status, said = play(PLAYS, columns=80)
    assert status == 0
    assert "Deploy: Change one (one)" in said
    # What is left on the screen once the last line was erased each time.
    left = re.sub(r"[^\n]*\r\x1b\[K", "", re.sub(r"\x1b\[[\d;]*m", "", said))
    assert "Deploy: Change one" not in left
    assert max(len(line) for line in left.splitlines()) <= 80, left
    row = left[left.index("one      changed: ") :].splitlines()
    assert [line[:9].strip() for line in row[:2]] == ["one", ""], left


def test_ci_gets_no_last_line(play):
    assert "\x1b[K" not in play(PLAYS, columns=80, CI="true")[1]


def test_check_mode_names_the_controller(play):
    task = "{ansible.builtin.debug: {msg: it}, changed_when: true}"
    _status, said = play(
        f"- name: Write\n  hosts: localhost\n  gather_facts: false\n  tasks:\n    - {task}\n", "--check"
    )
    assert "Write: would change the controller\n" in said, said


def test_a_repeated_task_does_not_count_a_machine_twice(play):
    tasks = ["{name: Again, debug: {}}"] * 5 + ["{name: Again, command: sleep 1.2}"]
    _status, said = play(f"- {{hosts: one, gather_facts: false, tasks: [{', '.join(tasks)}]}}\n", columns=80)
    assert "Again (one" in said, said
    assert "machines done" not in said, said


def test_debug_shows_the_item_of_its_loop(play):
    tasks = "{debug: {var: item}, loop: [first]}, {debug: {var: job}, loop: [web], loop_control: {loop_var: job}}"
    _status, said = play(f"- {{hosts: one, gather_facts: false, tasks: [{tasks}]}}\n")
    assert said.startswith("item: first\njob: web\n"), said


def test_check_mode_shows_what_would_change(play, tmp_path):
    content = '{name: Write it, ansible.builtin.copy: {content: "new\\n", dest: "%s/file"}, run_once: true}' % tmp_path
    looped = "{ansible.builtin.debug: {var: inventory_hostname}, loop: [1], run_once: true}"
    plays = f"- name: Write\n  hosts: one\n  gather_facts: false\n  tasks:\n    - {content}\n    - {looped}\n"
    status, said = play(plays, "--check", "--diff")
    assert (status, (tmp_path / "file").exists()) == (0, False)
    assert said.startswith("one: Write it\n--- before\n"), said
    assert "\n+new\n\ninventory_hostname: one\n\n" in said, said
    assert said.endswith("Done; would change one.\n"), said


def test_the_log_gets_an_error_that_is_not_utf_8(play, tmp_path):
    log = tmp_path / "whole.log"
    plays = "- hosts: one\n  gather_facts: false\n  tasks:\n    - shell: printf 'caf\\351 closed' >&2; exit 1\n"
    _status, said = play(plays, ANSIBLE_LOG_PATH=str(log), ANSIBLE_MODULE_STRICT_UTF8_RESPONSE="false")
    assert "Callback dispatch" not in said
    assert re.search(r"fatal: .*caf\? closed", log.read_text(), re.DOTALL)


def test_a_narrow_terminal_gets_whole_commands(play, tmp_path):
    command = "ansible-playbook aurora.cluster.restart -e restart_components=zookeeper -e restart_reinit=zk2"
    text = f"Set the state on zk2 aside. Run: {command}"
    (tmp_path / "library").mkdir()
    (tmp_path / "library/warning").write_text(f"#!/bin/sh\necho '{json.dumps({'warnings': [text]})}'\n")
    tasks = [
        {"aurora.cluster.show": {"lines": [f"- {text}", f"zookeeper  zk2  {text}"]}},
        {"debug": {"msg": {"advice": text}}},
        {"warning": {}},
        {"fail": {"msg": text}},
    ]
    _status, said = play(json.dumps([{"hosts": "one", "gather_facts": False, "tasks": tasks}]), columns=60)
    assert said.count(command) == 5, said
