# SPDX-License-Identifier: GPL-3.0-or-later
"""A new machine has the template, the root disk and the tags that were asked for, or is refused. A machine that exists stays."""

from __future__ import annotations

import pytest
from doubles.cloudstack.wishes import machine, tags, wish, writes

STRANGERS = {"account": "bob", "isfeatured": False}
OTHERS = {
    "public": STRANGERS,
    "shared": {**STRANGERS, "ispublic": False, "_sharedwith": ["alice"]},
    "of an account called system": {"isfeatured": False, "domain": "customer"},
    "for ARM": {"arch": "aarch64"},
}


def add_template(double, created="2999-01-01T00:00:00+0000", **fields):
    usual = double.cloud.by_name("template", "Debian 12")
    double.cloud.add("template", {**usual, "id": "other-id", "created": created, **fields})
    return usual["id"]


def machines(*names, **fields):
    return {**wish(), "machines": [machine(name, **fields) for name in names]}


@pytest.mark.parametrize("other", OTHERS)
def test_a_newer_template_of_the_same_name_is_not_taken(run, double, other):
    usual = add_template(double, **OTHERS[other])
    assert run(**machines("a"))["warnings"] == []
    assert double.machine("a")["templateid"] == usual


def test_the_accounts_own_template_comes_before_a_newer_one_of_the_provider(run, double):
    add_template(double, "2001-01-01T00:00:00+0000", account="alice", isfeatured=False)
    run(**machines("a"))
    assert double.machine("a")["templateid"] == "other-id"


@pytest.mark.parametrize("other", OTHERS)
def test_a_name_that_only_others_have_is_refused_with_owner_and_id(run, double, other):
    add_template(double, name="golden", **OTHERS[other])
    said = run(**machines("a", "b", template="golden"))["msg"]
    assert "a, b: neither the provider nor this account has a template 'golden' for amd64" in said
    assert f"other-id ({OTHERS[other].get('account', 'system')}, " in said
    assert writes(double) == []
    assert run(**machines("a", template="other-id"))["deployed"] == ["a"]


@pytest.mark.parametrize("name", ["golden", "Debian 12"])
def test_a_machine_from_a_strangers_template_is_left_alone_and_named(run, double, name):
    add_template(double, name=name, **STRANGERS)
    run(**machines("a", template="other-id"))
    assert run(**machines("a", template="other-id"))["warnings"] == []
    again = run(**machines("a", template=name))
    assert (again["failed"], again["changed"]) == (False, False)
    assert "a was created from a template of another account: other-id (bob, " in again["warnings"][0]


@pytest.mark.parametrize("fixed", [10, 10 * 1024**3])
def test_a_root_disk_that_the_offering_overrules_is_refused(run, double, fixed):
    run(**machines("old", root_disk=200))
    double.cloud.by_name("offering", "Small")["rootdisksize"] = fixed
    double.cloud.calls.clear()
    conflict = "root_disk (200 GB) conflicts with offering Small, which is fixed at 10 GB"
    assert f"- new: {conflict}" in run(**machines("old", "new", root_disk=200))["msg"]
    [warning] = run(**machines("old", root_disk=200))["warnings"]
    assert (conflict in warning, writes(double)) == (True, [])
    assert run(**machines("old", "new", root_disk=10))["deployed"] == ["new"]


def test_a_tag_may_have_a_tilde(run, double):
    assert run(**machines("a", tags={"version": "1.0~rc1 *é"}))["failed"] is False
    assert tags(double.machine("a"))["version"] == "1.0~rc1 *é"
