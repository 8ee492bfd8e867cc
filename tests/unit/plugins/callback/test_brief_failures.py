# SPDX-License-Identifier: GPL-3.0-or-later
"""The callback brief against Ansible's default callback: the same failures, and the questions that Ansible asks."""

from __future__ import annotations

import json
import os
import pty
import re
import select
import subprocess
import sys
import time
from pathlib import Path

import pytest
from run_ansible import link_stand_in

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
BRIEF = "aurora.cluster.brief"
ENVIRONMENT = {
    **{name: value for name, value in os.environ.items() if name != "CI"},
    "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
    "ANSIBLE_CALLBACK_FORMAT_PRETTY": "false",
    "ANSIBLE_SSH_RETRIES": "0",
    "LC_ALL": "C.UTF-8",
    "PYTHONWARNINGS": "ignore",
    "TERM": "xterm",
}
LOST = "vars: {ansible_connection: ssh, ansible_ssh_executable: '{{ playbook_dir }}/ssh'}"
MODULE = """#!/bin/sh
echo '{"failed": true, "msg": "Refused.", "body": {"error": "the quota is used up"}}'
"""
# Each machine runs one task, which has the machine's name unless it has its own.
CASES = {
    "program": "command: no-such-program",
    "output": "shell: 'seq -f line%g 30; seq -f error%g 30 >&2; exit 3'",
    "items": "command: ls {{ item }}\n  loop: [/no/first, /, /no/second]",
    "alike": "fail: {msg: no item 10}\n  loop: [1, 10, third]",
    "label": "command: no-such-program\n  loop: [{name: web}]\n  loop_control: {loop_var: job, label: '{{ job.name }}'}",
    "lost": f"ping:\n  {LOST}",
    "lost_items": f"ping:\n  loop: [uno, due]\n  {LOST}",
    "undefined": "debug: {msg: '{{ nobody_set_this }}'}",
    "filter": "debug: {msg: \"{{ 'maybe' | from_json }}\"}",
    "condition": "debug:\n  when: inventory_hostname",
    "no_list": "debug:\n  loop: '{{ 5 }}'",
    "assertion": "assert: {that: 1 > 2}",
    "failed_when": "command: echo all is well\n  failed_when: true",
    "until": "command: echo not yet\n  until: 1 > 2\n  retries: 1\n  delay: 0",
    "body": "refusing:",
    "crash": "crashing:",
    "include": "include_tasks: absent.yml",
    "rescued": "block: [{name: rescued, command: ls /no/cause}]\n  rescue: [{fail: {msg: 'Advice: {{ ansible_failed_result.stderr }}'}}]",
    "delegated": "fail: {msg: refused there}\n  delegate_to: program",
}
SAME = {"a1": "on a1", "a10": "on a10", **{f"b{number}": "on all" for number in range(5)}}


def list_texts(value):
    if isinstance(value, (dict, list)):
        return [text for item in (value.values() if isinstance(value, dict) else value) for text in list_texts(item)]
    return [line.strip() for line in value.splitlines() if line.strip()] if isinstance(value, str) else []


@pytest.fixture(scope="module")
def outputs(tmp_path_factory):
    """Run the same failing tasks with both callbacks."""
    place = tmp_path_factory.mktemp("failures")
    programs = {
        # It reads its input first. Otherwise Ansible sometimes reports a broken pipe, and the two runs differ.
        "ssh": "#!/bin/sh\n[ -t 0 ] || cat >/dev/null\necho 'ssh: the cable is cut' >&2; exit 255\n",
        "library/refusing": MODULE,
        "library/crashing": "#!/bin/sh\necho half a line; echo out of memory >&2; exit 9\n",
    }
    (place / "library").mkdir()
    for name, text in programs.items():
        (place / name).write_text(text)
        (place / name).chmod(0o755)
    tasks = {host: f"- name: {host}\n  {task}\n" for host, task in CASES.items()}
    tasks |= {host: f"- {{name: same, fail: {{msg: No data {where}}}}}\n" for host, where in SAME.items()}
    tasks["secret"] = "- {name: secret, fail: {msg: '{{ item }}'}, loop: ['{{ \"hu\" ~ \"sh\" }}'], no_log: true}\n"
    for host, text in tasks.items():
        (place / f"{host}.yml").write_text(text)
    play = "- {hosts: all, gather_facts: false, tasks: [include_tasks: '{{ inventory_hostname }}.yml']}"
    (place / "play.yml").write_text(play)
    hosts = "\n".join(
        [*tasks, "[all:vars]", "ansible_connection=local", f"ansible_python_interpreter={sys.executable}"]
    )
    (place / "hosts.ini").write_text(hosts)
    return {
        callback: subprocess.run(
            [sys.executable, f"{link_stand_in()}/ansible-playbook", "-i", place / "hosts.ini", place / "play.yml"],
            cwd=ROOT,
            env={**ENVIRONMENT, "ANSIBLE_STDOUT_CALLBACK": callback},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        ).stdout
        for callback in ("default", BRIEF)
    }


def find_errors(output, host):
    """Return what brief prints under the headings that name a machine."""
    parts = re.findall(r"^ERROR on (.*?): (.*?)(?=^ERROR|\Z)", output, re.MULTILINE | re.DOTALL)
    return "".join(text for hosts, text in parts if host in [one.split(" -> ")[0] for one in hosts.split(", ")])


@pytest.mark.parametrize("host", [*CASES, *SAME])
def test_each_machine_task_item_and_result_is_shown(outputs, host):
    shown = find_errors(outputs[BRIEF], host)
    assert shown.startswith(f"{host if host in CASES else 'same'}\n"), outputs[BRIEF]
    line = rf"^(?:fatal|failed): \[{host}(?: -> .*?)?\](?: \(item=(.*?)\))?.*? => (\{{.*)$"
    printed = re.findall(line, outputs["default"], re.MULTILINE)
    assert printed, outputs["default"]
    for label, text in printed:
        result = json.loads(text)
        for key in ("start", "end", "delta", "ansible_loop_var", "results", result.get("ansible_loop_var")):
            result.pop(key, None)
        wanted = {re.sub(r"^((Task|Action) failed: )+", "", one) for one in list_texts(result)} - {
            "All items completed"
        }
        assert [one for one in wanted if one not in shown] == [], shown
        assert not label or label in re.split(r"[\s,:']+", shown), shown


def test_each_cause_of_an_exception_is_shown(outputs):
    messages = re.findall(r"^\[ERROR\]: (.*)", outputs["default"], re.MULTILINE)
    assert len(messages) > len(CASES) / 2
    parts = {part.rstrip(".") for message in messages for part in message.split(": ")}
    filler = {"Task failed", "Module failed", "Action failed", "Unknown error", "hush"}
    shown = " ".join(outputs[BRIEF].split())
    assert [part for part in parts - filler if part not in shown] == [], outputs[BRIEF]
    assert "[Errno 2] No such file or directory" in find_errors(outputs[BRIEF], "program")


def test_what_the_default_leaves_to_the_reader_is_named(outputs):
    assert "failed_when is true: True" in find_errors(outputs[BRIEF], "failed_when")
    assert "until is false: 1 > 2" in find_errors(outputs[BRIEF], "until")
    assert "ERROR on delegated -> program: delegated\n" in outputs[BRIEF]
    assert "1, 10, third: no item 10\n" in outputs[BRIEF]
    assert outputs[BRIEF].count("No data on all") == 1


def test_no_log_hides_the_item_and_the_reason(outputs):
    assert "no_log: true" in find_errors(outputs[BRIEF], "secret")
    assert "hush" not in outputs[BRIEF]


QUESTIONS = """
- {hosts: all, gather_facts: false, tasks: [{name: First, debug: {msg: begun}}]}
- hosts: all
  gather_facts: false
  vars_prompt: [{name: version, prompt: Which version, private: false}]
  tasks:
    - {name: Second, pause: {prompt: Go on}}
    - {name: Third, debug: {msg: "took {{ version }}"}, debugger: always}
"""


def test_nothing_is_drawn_while_ansible_asks(tmp_path):
    (tmp_path / "play.yml").write_text(QUESTIONS)
    ours, theirs = pty.openpty()
    process = subprocess.Popen(
        [
            "setsid",
            "--ctty",
            "--wait",
            "ansible-playbook",
            "-i",
            "one,",
            "-c",
            "local",
            "--step",
            tmp_path / "play.yml",
        ],
        cwd=ROOT,
        env={**ENVIRONMENT, "ANSIBLE_STDOUT_CALLBACK": BRIEF},
        stdin=theirs,
        stdout=theirs,
        stderr=theirs,
    )

    def read_until(text):
        said, limit = "", time.monotonic() + 120
        while text not in said:
            assert select.select([ours], [], [], max(limit - time.monotonic(), 0))[0], said
            said += os.read(ours, 65536).decode(errors="replace")
        return said.partition(text)[2]

    try:
        step = ("(c)ontinue: ", "c")
        for question, answer in [step, ("Which version: ", "7"), step, ("Go on:", ""), ("(debug)> ", "c")]:
            after = read_until(question)
            time.sleep(1.2)  # the last line is drawn twice a second
            after += os.read(ours, 65536).decode(errors="replace") if select.select([ours], [], [], 0)[0] else ""
            assert not re.search(r"\r\x1b\[K|\[\d+:\d\d\]", after), question
            os.write(ours, f"{answer}\n".encode())
        read_until("Done; nothing changed")
        assert process.wait(180) == 0
    finally:
        process.kill()
        process.wait()
        os.close(ours)
        os.close(theirs)
