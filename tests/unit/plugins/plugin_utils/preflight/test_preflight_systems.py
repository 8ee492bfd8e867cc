# SPDX-License-Identifier: GPL-3.0-or-later
"""Systems other than Debian, and processors other than amd64."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import mesos
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION, load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import machines
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.machine_problems import (
    find_build_machine_problems,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from test_preflight_machines import CLUSTERD, MACHINE, TRIXIE, said_of

NOBLE = {"id": "ubuntu", "version": "24.04", "name": "Ubuntu 24.04.3 LTS"}
ADMITTED = {"aurora_cluster_untested_systems": True}
OWN = {"directory": "/srv/arm64"}


@pytest.mark.parametrize("variables", [{}, {"aurora_cluster_untested_systems": "no"}])
def test_the_refusal_of_ubuntu_names_the_variable(variables):
    (line,), warnings = said_of({"system": NOBLE}, variables)
    assert ("set aurora_cluster_untested_systems to true" in line, warnings) == (True, [])


@pytest.mark.parametrize("value", [True, "true", "yes"])
def test_ubuntu_is_admitted_with_a_warning(value):
    problems, (line,) = said_of({"system": NOBLE}, {"aurora_cluster_untested_systems": value})
    assert problems == []
    assert line.startswith("host a: runs Ubuntu 24.04.3 LTS, on which this collection has not been tested")


def test_debian_gets_no_warning():
    assert said_of({}, ADMITTED) == ([], [])


@pytest.mark.parametrize(
    ("system", "version"), [("ubuntu", "22.04"), ("debian", "11"), ("fedora", "13"), ("pop", "24.04")]
)
def test_no_other_system_is_admitted(system, version):
    machine = {"system": {"id": system, "version": version, "name": system}}
    (line,), _warnings = said_of(machine, ADMITTED)
    assert line.endswith("use Debian 12 or 13 (aurora_cluster_untested_systems admits only Ubuntu 24.04)")
    assert "aurora_cluster_untested_systems" not in said_of(machine)[0][0]


def test_a_version_means_nothing_without_its_system():
    other = {"system": {"id": "freebsd", "version": "13", "name": "FreeBSD 13"}, "cgroup_controllers": ["cpu"]}
    problems, warnings = said_of(other, {**CLUSTERD, "mesos_slave_launcher": "linux"}, ["mesos_slave"])
    assert [line for line in problems + warnings if "Debian 13" in line] == []
    assert any("clusterd has no upstream package for Freebsd 13" in line for line in problems)


def test_clusterd_comes_from_the_archive_of_the_system():
    assert said_of({"system": NOBLE}, {**ADMITTED, **CLUSTERD}, ["mesos_master"])[0] == []
    debian = ("/Debian", ["bookworm"])
    for system, place in ((NOBLE, ("/Ubuntu/noble", ["noble"])), (MACHINE["system"], debian), (None, debian)):
        archive = mesos.choose_archive("clusterd", system)
        assert (archive["url"].removeprefix("https://rpm.aventer.biz"), archive["suites"]) == place
    assert mesos.choose_archive("apache", NOBLE) == {}


@pytest.mark.parametrize(
    ("component", "variables", "refused"),
    [
        ("zookeeper", {}, False),
        ("devtools", {}, False),
        ("mesos_master", {}, True),
        ("mesos_slave", {}, True),
        ("aurora_scheduler", {}, True),
        ("mesos_master", {"mesos_master_package_version": "1.11.0-3"}, True),
        ("mesos_master", {"mesos_master_package_version": "1.11.*"}, True),
        ("mesos_master", {"mesos_master_package_source": OWN}, True),
        ("mesos_master", {"mesos_master_package_source": OWN, "mesos_master_package_version": "1.11.*"}, False),
        ("mesos_master", {"aurora_cluster_mesos_packages": OWN, "mesos_master_package_version": "1.11.0-1"}, False),
        ("mesos_master", {"mesos_master_package_version": "1.11.0-2.0.1.debian12"}, False),
        ("mesos_master", {"mesos_master_install_method": "archive"}, False),
        ("mesos_slave", CLUSTERD, False),
        ("aurora_scheduler", CLUSTERD, True),
        ("aurora_scheduler", {"aurora_scheduler_mesos_install_method": "none"}, False),
    ],
)
def test_aarch64_needs_another_mesos(component, variables, refused):
    problems = Problems()
    machine, hosts = {**MACHINE, "architecture": "aarch64"}, {"a": {"ansible_host": "10.0.0.1", **variables}}
    machines.check_machine(machine, "a", hosts, {component: ["a"]}, load_roles().defaults, problems, Problems())
    assert ["Mesos package is only for amd64" in line for line in problems.lines()] == [True] * refused


@pytest.mark.parametrize(
    ("machine", "expected"),
    [
        ({"system": TRIXIE, "service_manager": "tini"}, ""),
        ({"system": NOBLE}, "set aurora_cluster_untested_systems to true"),
        ({"architecture": "aarch64"}, "Mesos can be built only on amd64"),
        ({"user": {"name": "admin", "id": 1000}}, "installing the compiler requires root"),
    ],
)
def test_what_a_build_machine_must_be(machine, expected):
    lines = find_build_machine_problems({"inventory_hostname": "a", "_common_machine": {**MACHINE, **machine}})
    assert [expected in line for line in lines] == [True] * bool(expected)


@pytest.mark.parametrize(("path", "removed"), [("Debian", True), ("Debian/bookworm", False), ("Ubuntu/noble", False)])
def test_only_the_new_address_removes_the_source_with_the_former_one(path, removed):
    [source] = yaml.safe_load(Path(COLLECTION, "roles/_common/tasks/install/package_source.yml").read_text())
    [task] = [task for task in source["block"][1]["block"] if "former address" in task["name"]]
    given = {name: trust_as_template(text) for name, text in task["vars"].items()}
    templar = Templar(DataLoader(), variables={**given, "_common_url": f"https://rpm.aventer.biz/{path}"})
    assert templar.evaluate_conditional(trust_as_template(task["when"])) is removed
    if removed:
        name = templar.template(trust_as_template(task["ansible.builtin.deb822_repository"]["name"]))
        assert name == "rpm-aventer-biz-Debian-bookworm"
