# SPDX-License-Identifier: GPL-3.0-or-later
"""Which machines the action asks, and which facts it gives them."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleConnectionFailure
from ansible_collections.aurora.cluster.plugins.action.hold_back import ANSWERS, ActionModule

SCHEDULERS, AGENTS = ["s1", "s2"], ["a1", "a2"]
GROUPS = {"aurora_scheduler": SCHEDULERS, "mesos_master": ["m"], "mesos_slave": AGENTS}
MACHINES = [*SCHEDULERS, "m", *AGENTS]
BOTH = ["mesos_slave", "aurora_scheduler"]
DOWN, NEW, CURRENT, OPEN = None, {"lacking": None}, {"lacking": []}, {"lacking": ["security"]}


# pylint: disable-next=dangerous-default-value  # the default is only read
def run_steps(answers, groups=GROUPS, deploys=False, brings=(), **variables):
    """Return the machines that were asked, and the facts."""
    asked, results = [], []

    def answer(*_arguments, **_options):
        asked.append(action._task.delegate_to)
        if (found := answers.get(asked[-1], CURRENT)) is DOWN:
            raise AnsibleConnectionFailure("refused")
        return found

    action = ActionModule.__new__(ActionModule)
    action._templar, action._execute_module = SimpleNamespace(template=lambda value: value), answer
    task_vars = {
        "groups": {**groups, "aurora_cluster": MACHINES},
        "hostvars": {host: {} for host in MACHINES},
        "ansible_run_tags": ["all"],
        "ansible_skip_tags": [],
        "ansible_play_hosts_all": MACHINES,
        ANSWERS: {"results": results},
        **variables,
    }
    options = {"survey": action.choose({"deploys": deploys, "brings": brings}, task_vars), "results": results}
    for machine in options["survey"]["machines"]:
        action._task = SimpleNamespace(delegate_to=machine)
        results.append({**action.ask(options, task_vars), "__machine": machine})
    return asked, action.decide({**options, "timeout": None}, task_vars)["facts"]


@pytest.mark.parametrize(
    ("answers", "asked"),
    [
        ({}, ["s1", "s2", "a1"]),
        ({"s1": OPEN}, ["s1", "a1"]),
        ({"s1": DOWN, "s2": NEW, "a1": DOWN}, MACHINES),
    ],
)
def test_each_scheduler_and_the_first_deployed_agent_are_asked(answers, asked):
    assert run_steps(answers)[0] == asked


@pytest.mark.parametrize(("answer", "asked"), [(CURRENT, SCHEDULERS), (DOWN, [*SCHEDULERS, "a1"])])
def test_no_machine_is_asked_twice(answer, asked):
    assert run_steps({"s1": answer}, {**GROUPS, "mesos_slave": ["s1", "a1"]})[0] == asked


def test_all_machines_hold_back_what_one_lacks_and_each_keeps_its_own():
    upgraded = {"lacking": [], "protections": ["proxy"], "proxy_port": 8443}
    facts = run_steps({"s1": upgraded, "s2": {"lacking": ["proxy"], "proxy_port": 0}})[1]
    held = {"_common_holds": ["proxy"], "_common_keeps": []}
    assert facts == {
        **dict.fromkeys(MACHINES, held),
        "s1": {**held, "_common_keeps": ["proxy"], "__aurora_scheduler_proxy_port": 8443},
        "s2": {**held, "__aurora_scheduler_proxy_port": 0},
    }


def test_a_run_that_leaves_out_a_scheduler_adds_no_proxy():
    answers = {"s2": {"lacking": ["proxy"]}}
    assert run_steps(answers, deploys=True, brings=BOTH) == ([], {})
    facts = run_steps(answers, deploys=True, brings=BOTH, ansible_play_hosts_all=["s2"])[1]
    assert facts["s2"]["_common_holds"] == ["proxy"]


def test_site_forgets_what_an_earlier_playbook_has_held_back():
    facts = run_steps({}, deploys=True, brings=BOTH, _common_holds=["security"])[1]
    assert facts == {host: {"_common_holds": [], "_common_keeps": []} for host in MACHINES}


def test_a_silent_machine_is_recorded_only_if_the_run_has_a_limit():
    action = ActionModule.__new__(ActionModule)
    options = {"survey": {"deployed": [], "holds_level": True}}
    task_vars = {"hostvars": {}, ANSWERS: {"results": [{"__machine": "s1", "timedout": {}}]}}
    assert action.decide({**options, "timeout": None}, task_vars) == {"facts": {}}
    facts = action.decide({**options, "timeout": 60}, task_vars)["facts"]
    assert facts == {"s1": {"_common_machine": {"exceeded": 60}}}
