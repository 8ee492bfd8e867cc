# SPDX-License-Identifier: GPL-3.0-or-later
"""Values as users write them, held against the specs of the roles and preflight/forms.yml."""

from __future__ import annotations

import fnmatch
from datetime import date

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import values as preflight

KNOWN = roles.load_roles()


def problems_of(name, value):
    return preflight.value_problems(name, value, KNOWN.options[name], KNOWN.forms)


def test_the_roles_own_defaults_are_as_they_have_to_be():
    defaults = {name: value for name, value in KNOWN.defaults.items() if not KNOWN.role_of(name).internal}
    assert [line for name, value in defaults.items() for line in problems_of(name, value)] == []


def test_every_form_is_of_a_variable():
    patterns = [pattern for form in KNOWN.forms for pattern in form["variables"]]
    inner = [f"{name}.x.{key}" for name, spec in KNOWN.options.items() for key in spec.get("entries", ())]
    assert [pattern for pattern in patterns if not fnmatch.filter([*KNOWN.options, *inner], pattern)] == []


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("mesos_master_port", True, "must be an integer, not the boolean true"),
        ("mesos_master_port", 5050.0, "must be an integer, not the number 5050.0"),
        ("mesos_master_port", " 5050", "must be an integer, not the string ' 5050'"),
        ("mesos_slave_observer", "maybe", "must be true or false, not the string"),
        ("mesos_master_package_version", 1.1, "must be a string, not the number 1.1 (put it in quotes)"),
        (
            "mesos_master_package_version",
            date(2024, 1, 2),
            "must be a string, not the date 2024-01-02 (put it in quotes)",
        ),
        (
            "mesos_slave_attributes",
            {"since": date(2024, 1, 2)},
            "since is 2024-01-02, which Ansible reads as a date: put it in quotes",
        ),
        ("mesos_master_package_version", "latest", "must be a Debian package version"),
        ("mesos_master_package_version", ">=1.11", "must be a Debian package version"),
        ("mesos_master_package_dependencies", ["lib foo"], "must be the name of a Debian package"),
        ("mesos_master_package_dependencies", [{"name": "x"}], "list item: must be a string, not the dictionary"),
        ("aurora_cluster_packages", {"directroy": "/x"}, "unknown key directroy (valid keys: "),
        ("zookeeper_java_options", ["-Xmx1g"], "must be a string, not the list"),
        ("zookeeper_java_options", "Xmx1g", "must be Java options"),
        ("zookeeper_java_options", "-Da=b -Xmx1GB", "must be Java options"),
        ("zookeeper_data_dir", "data", "must be an absolute path on the machine"),
        ("zookeeper_data_dir", "/srv/zoo keeper", "must be an absolute path on the machine"),
        ("mesos_slave_work_dir", "/", "must be an absolute path on the machine"),
        ("mesos_master_archive_directory", "/opt/mesos/", "must be an absolute directory path"),
        ("aurora_cluster_secrets_directory", "secrets", "must be an absolute path on the controller"),
        ("aurora_cluster_name", "a/b", "must be a name of at most 63 characters"),
        ("aurora_cluster_name", "", "must be a name of at most 63 characters"),
        ("mesos_master_zk", "zk://zk1:2181", "must be in the form zk://host:2181,host:2181/path"),
        ("mesos_master_zk", "zk://zk1:2181/mesos/", "must be in the form zk://host:2181,host:2181/path"),
        ("aurora_scheduler_zk_endpoints", "zk1", "must be in the form host:2181,host:2181"),
        ("devtools_zk", "zk1:2181", "must be a comma-separated list of hosts without ports"),
        ("aurora_scheduler_serverset_path", "aurora", "must be a ZooKeeper path"),
        ("zookeeper_id", 0, "must be a number from 1 to 255, not 0"),
        ("zookeeper_id", "256", "must be a number from 1 to 255, not '256'"),
        ("zookeeper_unit_options", {"Service": {"LimitNOFILE": 1}}, "Service: must be one line of text"),
        ("mesos_slave_options", {"ip": "10.0.0.1"}, "'ip' must be removed"),
        ("aurora_cluster_zookeeper", "zk://zk1/mesos", "must be in the form host:2181,host:2181"),
        ("mesos_slave_serial", 0, "must be a positive integer, a percentage such as 25%"),
        ("mesos_slave_serial", [1, "half"], "must be a positive integer, a percentage such as 25%"),
        ("mesos_slave_attributes", {"rack": "a;b"}, "rack: must be a number, a quoted range"),
        ("mesos_slave_attributes", {"rack": "a (b"}, "rack: must be a number, a quoted range"),
        ("mesos_slave_attributes", {"rack": "a[1-5]"}, "rack: must be a number, a quoted range"),
        ("mesos_slave_attributes", {"rack": "{a,b}"}, "rack: must be a number, a quoted range"),
        ("mesos_slave_attributes", {"ra:ck": "a"}, "'ra:ck' must be a name without"),
        ("mesos_slave_resources", {"mem": "1024M"}, "mem: must be a number without a unit"),
        ("mesos_slave_resources", {"ports": ["31000-32000"]}, "ports: must be a number without a unit"),
        ("mesos_master_environment", {"MESOS_PORT": 1}, "'MESOS_PORT' must be an environment variable name"),
        ("zookeeper_environment", {"A": {"b": 1}}, "A: must be one line of text"),
        ("zookeeper_unit_options", {"User": "root"}, "'User' must be the name of a systemd setting"),
        ("zookeeper_unit_options", {"LimitNOFILE": None}, "LimitNOFILE: must be one line of text"),
        ("zookeeper_options", {"jute.maxbuffer": 4194304}, "'jute.maxbuffer' must be a zoo.cfg setting other"),
        ("zookeeper_options", {"server.1": "zk1:2888:3888"}, "'server.1' must be a zoo.cfg setting"),
        ("aurora_cluster_proxy", {"http": "http://proxy:3128"}, "'http' must be http_proxy"),
        (
            "hosts_domain",
            "example.org ",
            "must be a domain name without spaces, such as example.org, not 'example.org '",
        ),
        ("aurora_cluster_secrets_directory", "/home/$USER/secrets", "must be an absolute path on the controller"),
        ("firewall_undo_after", 10, "must be at least 20 seconds"),
        (
            "mesos_master_credentials",
            {"operator": "x"},
            "'operator' must be a name without colons, other than the built-in names",
        ),
        ("mesos_master_credentials", {"mara:thon": "x"}, "'mara:thon' must be a name without colons"),
        ("mesos_master_acls", {"register_framework": []}, "'register_framework' must be a Mesos ACL action"),
        ("aurora_scheduler_users", {"operator": "x, admin"}, "'operator' must be a user name (letters"),
        ("aurora_scheduler_users", {"ann smith": "x"}, "'ann smith' must be a user name (letters"),
        ("aurora_scheduler_roles", {"web": None}, "web: must be a comma-separated list of Shiro permissions"),
        ("aurora_scheduler_roles", {"web": "*\nall = *"}, "web: must be a comma-separated list of Shiro permissions"),
    ],
)
def test_a_value_that_would_fail_later(name, value, said):
    (line,) = problems_of(name, value)
    assert line.startswith(f"{name}: {said}")


def test_a_variable_without_a_value():
    (line,) = problems_of("mesos_master_port", None)
    assert line == "mesos_master_port has no value: specify one, or remove the entry"


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("mesos_master_port", "5050"),
        ("mesos_slave_observer", "no"),  # as -e gives it
        ("zookeeper_id", "255"),
        ("mesos_master_package_version", "1:1.11.*"),
        ("mesos_master_package_dependencies", ["libfoo1=1.2-3", "libc6:amd64"]),
        ("zookeeper_java_options", '-Xms1g -Xmx1g -Dname="a b"\n'),
        ("zookeeper_data_dir", "/srv//zookeeper/"),
        ("aurora_cluster_secrets_directory", "~/my secrets"),
        ("mesos_master_zk", "zk://user:word@zk1:2181,zk2.example.org:2181/mesos/prod"),
        ("mesos_slave_master", "master.example.org:5050"),
        ("mesos_slave_serial", ["1", "12.5%", 20]),
        ("mesos_slave_attributes", {"rack": "a:b", "level": 2, "disk": "ssd (new (2))", "rows": "[1-5, 7 - 9]"}),
        (
            "mesos_slave_resources",
            {"cpus": 0.5, "cpus(prod)": "4", "ports": "[31000-32000, 33000-34000]", "gpu": "{a,b}"},
        ),
        ("zookeeper_unit_options", {"Environment": ["A=1", "B=2"], "PrivateTmp": False}),
        ("mesos_master_options", {"modules": None}),  # told with the flags
        ("mesos_master_acls", {"permissive": False, "run_tasks": [{"principals": {"type": "ANY"}}]}),
        ("mesos_master_credentials", {"ann@example.org": "a \"b'\\c:d$e%f#gé"}),
        ("aurora_scheduler_users", {"ann@example.org": "a b'\\c:d$e%f#gé=, web, admin"}),
        ("aurora_scheduler_users", {"ann": '"=a,""b", admin'}),
        ("aurora_cluster_proxy", {"HTTPS_PROXY": "http://proxy:3128", "no_proxy": "localhost, .example.org"}),
        ("hosts_domain", "example.org"),
        ("hosts_domain", ""),
    ],
)
def test_a_value_that_works(name, value):
    assert problems_of(name, value) == []


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("aurora_cluster_secrets", {"operator": ["hush"]}),
        ("aurora_cluster_secrets", "hush"),
        ("mesos_master_credentials", {"bob": ["hush\n"]}),
        ("mesos_master_zk", "zk://bob:hush@zk1"),
        ("aurora_scheduler_users", {"ann": ["hush", "admin"]}),
        ("aurora_scheduler_users", {"ann": "hush\n[roles]"}),
        ("aurora_scheduler_users", {"ann": "hush\u2028eve = x"}),
        ("aurora_scheduler_users", {"ann": "hush\\"}),
        ("aurora_scheduler_users", {"ann": "hush, admin\\ "}),
        ("aurora_scheduler_users", {"ann": "=hush"}),
        ("aurora_scheduler_users", {"ann": 'hu"sh'}),
        ("aurora_scheduler_users", {"ann": '"hush ", admin'}),  # which Shiro would take the blank from
    ],
)
def test_a_secret_stays_one(name, value):
    (line,) = problems_of(name, value)
    assert line.startswith(name)
    assert "hush" not in line


@pytest.mark.parametrize("password", [0o123, 12 * 60 + 30, True, None])
@pytest.mark.parametrize("name", ["aurora_cluster_secrets", "mesos_master_credentials", "aurora_scheduler_users"])
def test_a_password_that_yaml_took_for_something_else(name, password):
    """0123, 12:30, yes and nothing at all: nobody could log in with what is written there, or anybody with None."""
    (line,) = problems_of(name, {"operator" if name == "aurora_cluster_secrets" else "ann": password})
    assert line.startswith(name)
    assert str(password) not in line
