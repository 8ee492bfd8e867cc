# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import templates as preflight


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("plain", []),
        ("{{ a }}", ["a"]),
        ("{{ a.b }}-{{ c['d'] }}", ["a", "c"]),
        ("{{ a | default(b) }}", ["b"]),
        ("{{ (a.b | d('x')) ~ c }}", ["c"]),
        ("{{ a if a is defined else b }}", ["b"]),
        ("{{ 1 if maybe is not defined else 2 }}", []),
        ("{% for x in xs %}{{ x }}{% endfor %}", ["xs"]),
        ("{% set x = a %}{{ x }}", ["a"]),
        ("{{ a | aurora.cluster.zk_url('/mesos') }}", ["a"]),
        ("{{ broken", []),
    ],
)
def test_names_in_a_template(text, names):
    assert preflight.names_in(text) == names


def search(name, **raw):
    return preflight.Search(raw, {"mesos_master_work_dir", "mesos_master_port"}).follow(name)


def test_a_name_that_nothing_sets_is_found_at_any_distance():
    found = search("x", x=["{{ y }}"], y={"z": "{{ z }}"}, z="{{ tpyo }}{{ mesos_master_work_dir }}")
    assert (found.unknown, found.late) == (["tpyo"], ["mesos_master_work_dir"])


def test_a_misspelt_name_of_a_role_s_variable_is_set_by_nothing():
    assert search("x", x="{{ mesos_master_prot }}").unknown == ["mesos_master_prot"]


def test_a_slip_in_the_name_of_a_connection_s_variable():
    assert search("x", x="{{ ansible_hst }}").unknown == ["ansible_hst"]


@pytest.mark.parametrize(
    "text",
    [
        "{{ ansible_user }}",
        "{{ ansible_ssh_port }}",
        "{{ ansible_python_interpreter }}",
        "{{ ansible_play_hosts }}",
        "{{ mesos_master_work_dir }}",
        "{{ __mesos_master_unit }}",
        "{{ role_path }}",
        "{{ item }}",
    ],
)
def test_what_only_a_role_knows(text):
    found = search("x", x=text, ansible_facts={})
    assert found.unknown == []
    assert found.late


@pytest.mark.parametrize("text", ["{{ lookup('env', 'HOME') }}", "{{ hostvars['a'].b }}", "{{ range(3) }}"])
def test_what_ansible_gives_every_template(text):
    found = search("x", x=text)
    assert (found.unknown, found.late) == ([], [])


def test_variables_that_refer_to_each_other():
    assert search("x", x="{{ y }}", y="{{ x }}").unknown == []


@pytest.mark.parametrize(
    "text",
    ["{{ ansible_facts.default_ipv4.address }}", "{{ ansible_default_ipv4.address }}", "{{ ansible_machine }}"],
)
def test_facts_are_there_only_where_somebody_gathered_them(text):
    found = search("x", x=text, ansible_facts={"aurora_cluster_zookeeper": {}})
    assert (len(found.facts), found.late, found.unknown) == (1, [], [])
    assert search("x", x=text, ansible_facts={"module_setup": True}).facts == []
