# SPDX-License-Identifier: GPL-3.0-or-later
"""What follows from where a component's programs come from."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

ROLES = Path(__file__).parents[3] / "roles"


def value(role: str, name: str, **given):
    """One of a role's variables, as it comes out of its defaults and of what an inventory gives."""
    loader, variables = DataLoader(), {}
    for file in ("defaults", "vars"):
        variables |= loader.load_from_file(str(ROLES / role / file / "main.yml"), trusted_as_template=True)
    return Templar(loader, variables={**variables, **given}).template(variables[name])


@pytest.mark.parametrize(
    ("given", "file"),
    [
        ({}, "log4j.properties"),
        ({"zookeeper_install_method": "archive"}, "logback.xml"),
        ({"zookeeper_classpath": "/opt/zookeeper/lib/*"}, "logback.xml"),  # a package in upstream's layout
        ({"zookeeper_install_method": "none"}, "log4j.properties"),
    ],
)
def test_zookeeper_logs_with_what_its_classpath_holds(given, file):
    assert value("zookeeper", "__zookeeper_logging", **given)["file"] == file


@pytest.mark.parametrize(
    ("variable", "method", "program"),
    [
        ("program", {}, "/usr/sbin/mesos-agent"),
        ("program", {"mesos_slave_install_method": "archive"}, "/opt/mesos/sbin/mesos-agent"),
        ("program", {"aurora_cluster_mesos_distribution": "clusterd"}, "/usr/bin/mesos-agent"),
        ("package_source", {"aurora_cluster_packages": {"directory": "/ours"}}, {"directory": "/ours"}),
        ("package_source", {"aurora_cluster_mesos_packages": {"directory": "/theirs"}}, {"directory": "/theirs"}),
        ("observer_program", {"mesos_slave_install_method": "archive"}, "/usr/sbin/thermos_observer"),
        (
            "observer_program",
            {"mesos_slave_executor_install_method": "archive"},
            "/usr/share/aurora/bin/thermos_observer.pex",
        ),
    ],
)
def test_an_agents_programs_are_where_its_archives_bring_them(variable, method, program):
    assert value("mesos_slave", f"mesos_slave_{variable}", **method) == program


@pytest.mark.parametrize("role", ["mesos_master", "mesos_slave"])
@pytest.mark.parametrize(
    ("given", "suite"),
    [({}, "bookworm"), ({"_common_machine": {"system": {"id": "ubuntu", "version": "24.04"}}}, "noble")],
)
def test_clusterd_comes_from_the_repository_for_the_system(role, given, suite):
    source = value(role, f"{role}_package_source", aurora_cluster_mesos_distribution="clusterd", **given)
    assert source["suites"] == [suite]


def test_a_release_is_a_package_of_java_with_what_its_pages_need():
    given = {"aurora_scheduler_release": "0.25.0", "aurora_scheduler_install_method": "package", "hostvars": {}}
    assert value("aurora_scheduler", "__aurora_scheduler_kind", **given) == "java"
    given |= {"_common_tls": True, "_common_held_back": []}
    assert value("aurora_scheduler", "__aurora_scheduler_dependencies", **given) == [
        "nginx",
        "default-jre-headless",
        "libjaxb-api-java",
    ]
    assert value("aurora_scheduler", "__aurora_scheduler_java", **given)["JAVA_OPTS"].startswith(
        "-Xbootclasspath/a:/usr/share/java/jaxb-api.jar -XX:"
    )
    assert value("aurora_scheduler", "__aurora_scheduler_kind") == "embedded"


@pytest.mark.parametrize(
    ("packages", "directory"),
    [
        ({"directory": "/srv/packages"}, "/srv/packages/releases"),
        ({"url": "https://example.org"}, "/home/ann/.releases"),
        (None, "/home/ann/.releases"),
    ],
)
def test_releases_are_kept_beside_the_other_packages(packages, directory):
    """A directory of an inventory would be read as a part of it, unless its name begins with a dot."""
    given = {"inventory_dir": "/home/ann"} | ({"aurora_cluster_packages": packages} if packages else {})
    assert value("aurora_scheduler", "aurora_scheduler_release_directory", **given) == directory


def test_the_scheduler_has_a_library_of_its_own_beside_clusterd():
    given = {
        "aurora_cluster_mesos_distribution": "clusterd",
        "aurora_cluster_packages": {"directory": "/ours"},
        "hostvars": {},
    }
    assert value("aurora_scheduler", "aurora_scheduler_mesos_package_source", **given) == {"directory": "/ours"}
    assert (
        value("aurora_scheduler", "aurora_scheduler_mesos_log_program", **given) == "/usr/lib/mesos-java/bin/mesos-log"
    )
    java = value("aurora_scheduler", "__aurora_scheduler_java", **given, aurora_scheduler_release="0.25.0")
    assert java["MESOS_NATIVE_JAVA_LIBRARY"] == "/usr/lib/mesos-java/lib/libmesos.so"
    embedded = value("aurora_scheduler", "__aurora_scheduler_path", **given)
    assert embedded["PATH"].startswith("/usr/lib/mesos-java/bin:")
