# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the status, the plan and the refusals can be pasted from a terminal of any width."""

from __future__ import annotations

import re
from types import SimpleNamespace
from unittest import mock

import pytest
from ansible.plugins.strategy import Debugger
from ansible_collections.aurora.cluster.plugins.module_utils._apt import calls
from ansible_collections.aurora.cluster.plugins.plugin_utils._brief.report import Report
from ansible_collections.aurora.cluster.plugins.plugin_utils._brief.screen import Screen
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import table
from ensembles import runs, truth

COMMANDS = re.compile(r"ansible-playbook .*|`[^`]+`|systemctl \S+ \S+|-e \S+=\S+")
# The other ways in which our messages, and those of other programs, lead to a command.
FORMS = {
    "If this cluster was previously named 'red', remove the old block: run {}": "aurora.cluster.hosts_absent -e hosts_block=red",
    "The daemon would run as zookeeper, who does not own its data. Stop the daemon, run `{}`, and try again.": "chown -R zookeeper /var/lib/zookeeper",
    "The directory belongs to another user. Use another directory, or run: {}": "chown 1200 /srv/shop",
    "The directory is not world-executable. Run {} on the machine": "chmod o+x /srv",
    "The certificate is not in the format PEM. Convert it with: {}": "openssl x509 -inform DER -in FILE -out NEW && mv NEW FILE",
    "Some instances of the job have failed. {} shows why": "aurora job status JOB",
    "Alertmanager does not take the test alert. Check: {}": "journalctl -u cluster-alertmanager",
    "zookeeper    zk1, zk2    left    no longer in the group; {} removes it": "ansible-playbook aurora.cluster.resize",
    "With nftables and the table of Debian: {}": "nft insert rule inet filter input iifname aurora accept",
    "E: dpkg was interrupted, you must manually run '{}' to correct the problem.": "dpkg --configure -a",
}


def list_real_lines():
    """Return the advice of the status, and the plan's tables and refusals in a sample of outages of each ensemble."""
    said = [calls.ACCEPT_RENAMED]
    for component in truth.KINDS:
        for world in truth.list_worlds(component, 3, sample=12).values():
            said += map(str, runs.advise(world))
            for verb in ("site", "restart", "restore"):
                done = runs.run(world, verb, "")
                said += [*map(str, done.recovery.refusals), *table.table(done.rows), *table.refusals(done.rows)]
    return sorted({f"- {line}" for text in said for line in text.splitlines()})


@pytest.fixture
def show(monkeypatch):
    """Return what gives lines to the callback's report, as a text and as an error, and returns the screen's content."""
    monkeypatch.setattr(Debugger, "cmdloop", Debugger.cmdloop)  # the screen wraps it
    display = mock.Mock()
    screen = Screen(display, str)
    screen.close()
    screen.terminal = True

    def show(lines, columns):
        monkeypatch.setattr(screen, "_columns", lambda: columns)
        report = Report(lambda _tick: screen, str, playbooks=1, log="", stderr=False)
        task = mock.Mock(action="aurora.cluster.show", args={}, _parent=None, delegate_to=None, until=None)
        host = SimpleNamespace(name="localhost")
        result = SimpleNamespace(task=task, task_name="Refuse", host=host, result={"msg": lines}, exception=None)
        display.display.reset_mock()
        report.v2_runner_on_failed(result)
        report.v2_runner_on_ok(result)
        report.close()
        return "\n".join(call.args[0] for call in display.display.call_args_list)

    return show


def test_no_width_breaks_a_command(show):
    real = [line for line in list_real_lines() if COMMANDS.search(line)]
    for word in ("aurora.cluster.site", "aurora.cluster.restore", "restart_reinit=", "systemctl "):
        assert word in "".join(real)
    lines = [*real, *(form.format(command) for form, command in FORMS.items())]
    commands = {*COMMANDS.findall("\n".join(real)), *FORMS.values()}
    expected = {command: 2 * "\n".join(lines).count(command) for command in commands}
    for columns in range(40, 201):
        screen = show(lines, columns)
        assert {command: screen.count(command) for command in commands} == expected, columns


def test_a_line_without_a_command_is_broken_between_words(show):
    screen = show(["- zk1: ZooKeeper has restarted 12 times, and does not serve"], 40)
    assert screen.count("- zk1: ZooKeeper has restarted 12 times,\n  and does not serve") == 2
