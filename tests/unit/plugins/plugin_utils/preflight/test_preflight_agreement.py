# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import datetime

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import agreement as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import stored
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from clusters import cluster

DEFAULTS = load_roles().defaults


def problems_of(hosts, groups):
    problems = Problems(hosts)
    preflight.check_agreement(hosts, groups, DEFAULTS, problems)
    return problems.lines()


@pytest.mark.parametrize("size", [1, 3])
def test_machines_that_are_told_nothing_of_their_own_agree(size):
    assert problems_of(*cluster(zookeeper=size, mesos_master=size, mesos_slave=size, aurora_scheduler=size)) == []


@pytest.mark.parametrize(
    ("size", "quorum", "sound"), [(3, 2, True), (3, 3, True), (3, 1, False), (5, 2, False), (3, 4, False)]
)
def test_a_quorum_is_a_majority_of_the_whole_group(size, quorum, sound):
    hosts, groups = cluster(mesos_master=size)
    for host in groups["mesos_master"]:
        hosts[host]["mesos_master_quorum"] = quorum
    lines = problems_of(hosts, groups)
    if sound:
        assert lines == []
    else:
        (line,) = lines
        assert (
            f"mesos_master_quorum ({quorum}) is not a valid quorum for group mesos_master, which has {size} members"
            in line
        )


@pytest.mark.parametrize(
    ("size", "quorum", "said"),
    [
        *((1, 1, ""), (3, 2, ""), (5, 3, ""), (3, "3", "no failures"), (5, 5, "no failures")),
        *((5, 4, "1 rather than 2 failures"), (3, 4, ""), (3, None, "")),  # one that cannot be is refused
    ],
)
@pytest.mark.parametrize("variable", preflight.QUORUMS)
def test_a_quorum_that_gives_spare_members_away(variable, size, quorum, said):
    hosts, groups = cluster(mesos_master=size, aurora_scheduler=size)
    members = groups[preflight.QUORUMS[variable]]
    for host in members:
        hosts[host].update({variable: quorum} if quorum else {})
    warnings = Problems(hosts)
    preflight.check_spare_members(hosts, groups, warnings)
    wanted = f"hosts {', '.join(members)}: {variable} requires {quorum} of {size} members, so the group tolerates {said}: leave the variable unset"
    assert warnings.lines() == [wanted] * bool(said)


def test_members_that_disagree_on_the_quorum():
    hosts, groups = cluster(mesos_master=3)
    hosts["mesos-master1"]["mesos_master_quorum"] = 2
    hosts["mesos-master2"]["mesos_master_quorum"] = 3
    (line,) = problems_of(hosts, groups)
    assert "disagree on mesos_master_quorum (mesos-master1: 2, mesos-master2: 3)" in line


def test_a_client_port_that_the_servers_alone_are_told():
    hosts, groups = cluster(mesos_slave=2)
    hosts["zookeeper1"]["zookeeper_client_port"] = "2182"
    assert problems_of(hosts, groups) == []


def test_client_ports_that_aurora_s_clients_cannot_take():
    hosts, groups = cluster(zookeeper=3)
    hosts["zookeeper2"]["zookeeper_client_port"] = 2182
    (line,) = problems_of(hosts, groups)
    assert line.startswith("host devtools1: Aurora clients use one port for all ZooKeeper servers")
    assert "zookeeper1: 2181, zookeeper2: 2182, zookeeper3: 2181" in line
    hosts["devtools1"].update(devtools_zk="zookeeper2", devtools_zk_port=2182)
    assert problems_of(hosts, groups) == []


def test_agents_and_schedulers_go_where_the_masters_are_told():
    hosts, groups = cluster()
    hosts["mesos-master1"]["mesos_master_zk"] = "zk://zookeeper1:2181/mesos-prod"
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize("group", ["mesos_slave", "aurora_scheduler"])
def test_a_path_in_zookeeper_that_the_masters_are_not_told(group):
    hosts, groups = cluster()
    variable = preflight.MESOS_URLS[group]
    hosts[groups[group][0]][variable] = "zk://zookeeper1:2181/mesos-prod"
    (line,) = problems_of(hosts, groups)
    assert line.startswith("masters, agents and schedulers must use the same ZooKeeper path, but the paths differ (")
    assert f"/mesos in mesos_master_zk on mesos-master1; /mesos-prod in {variable} on {groups[group][0]})" in line


def test_masters_that_disagree_on_the_path():
    hosts, groups = cluster(mesos_master=3)
    for host in groups["mesos_master"][:2]:
        hosts[host]["mesos_master_zk"] = "zk://zookeeper1:2181/mesos-prod"
    (line,) = problems_of(hosts, groups)
    assert (
        "/mesos-prod in mesos_master_zk on mesos-master1, mesos-master2; /mesos in mesos_master_zk on mesos-master3)"
        in line
    )


def test_masters_that_ask_different_zookeepers():
    hosts, groups = cluster(mesos_master=3, zookeeper=3)
    hosts["mesos-master1"]["mesos_master_zk"] = "zk://zookeeper3:2181,zookeeper1:2181,zookeeper2:2181/mesos"
    assert problems_of(hosts, groups) == []
    hosts["mesos-master2"]["mesos_master_zk"] = "zk://mesos:hush@elsewhere:2181/mesos"
    (line,) = problems_of(hosts, groups)
    assert line.startswith("group mesos_master: members disagree on mesos_master_zk (mesos-master1: zookeeper1:2181,")
    assert "mesos-master2: elsewhere:2181, " in line


@pytest.mark.parametrize("url", ["zk://zookeeper1:2181/prod", "zk://a:b@elsewhere.example.org/prod/"])
def test_a_path_that_all_are_told(url):
    hosts, groups = cluster()
    for group, variable in preflight.MESOS_URLS.items():
        for host in groups[group]:
            hosts[host][variable] = url
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize("master", ["mesos-master1:5050", Unresolved("later")])
def test_an_agent_may_be_told_its_master_otherwise(master):
    hosts, groups = cluster()
    hosts["mesos-slave1"]["mesos_slave_master"] = master
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize(
    ("host", "variable", "value"),
    [
        ("mesos-master1", "mesos_master_zk", "zk://zookeeper1:2182,elsewhere:2182/mesos"),
        ("mesos-slave1", "mesos_slave_master", "zk://zookeeper1:2182/mesos"),
        ("aurora-scheduler1", "aurora_scheduler_zk_endpoints", "zookeeper1:2182"),
    ],
)
def test_a_port_of_zookeeper_that_it_does_not_listen_on(host, variable, value):
    hosts, groups = cluster()
    hosts[host][variable] = value
    (line,) = problems_of(hosts, groups)
    assert line.startswith(
        f"host {host}: {variable} points to zookeeper1:2182, but ZooKeeper listens on port 2181 (zookeeper_client_port)"
    )


@pytest.mark.parametrize("variable", preflight.SHARED["aurora_scheduler"])
def test_schedulers_that_disagree(variable):
    hosts, groups = cluster(aurora_scheduler=3)
    hosts["aurora-scheduler2"][variable] = "/else"
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"group aurora_scheduler: members disagree on {variable} (")
    assert "aurora-scheduler2: /else" in line
    for host in groups["aurora_scheduler"]:
        hosts[host][variable] = "/else"
    assert problems_of(hosts, groups) == []


def test_an_executor_that_is_not_where_the_schedulers_look():
    hosts, groups = cluster()
    hosts["mesos-slave1"].update(
        mesos_slave_executor_install_method="archive", mesos_slave_executor_archive_directory="/opt/aurora"
    )
    (line,) = problems_of(hosts, groups)
    assert line.startswith("host mesos-slave1: the executor is installed at /opt/aurora/bin/thermos_executor.pex")
    hosts["aurora-scheduler1"]["aurora_scheduler_executor_path"] = "/opt/aurora/bin/thermos_executor.pex"
    assert problems_of(hosts, groups) == []


def test_a_cluster_of_which_a_part_is_secured():
    hosts, groups = cluster(mesos_slave=2)
    groups["aurora_cluster"] = [*hosts]
    for host in hosts:
        hosts[host]["aurora_cluster_security"] = "authentication"
    assert problems_of(hosts, groups) == []
    del hosts["mesos-slave2"]["aurora_cluster_security"]
    (line,) = problems_of(hosts, groups)
    assert "members disagree on aurora_cluster_security" in line
    assert "mesos-slave2: tls" in line


@pytest.mark.parametrize("password", ["it's", 'a"b', "a b", "a$b", "a%b", "a:b", "a@b", "pä", "=a", ""])
def test_a_password_that_does_not_fit_everywhere_is_named_and_not_shown(password):
    hosts, groups = cluster()
    groups["aurora_cluster"] = [*hosts]
    for host in hosts:
        hosts[host]["aurora_cluster_secrets"] = {"operator": password, "agent": "good"}
    (line,) = problems_of(hosts, groups)
    assert line.startswith("all 5 hosts: aurora_cluster_secrets: operator may contain only ASCII letters")
    assert not password or password not in line


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("aurora_cluster_name", "other"),
        ("aurora_cluster_secrets", {"operator": "hush"}),
        ("aurora_cluster_secrets_directory", "/srv/other"),
    ],
)
def test_what_is_of_the_whole_cluster_is_the_same_everywhere(variable, value):
    hosts, groups = cluster()
    groups["aurora_cluster"] = [*hosts]
    hosts["mesos-slave1"][variable] = value
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"group aurora_cluster: members disagree on {variable} (")
    assert "hush" not in line


def test_machines_of_two_inventories_have_one_directory_of_secrets():
    hosts, groups = cluster()
    groups["aurora_cluster"] = [*hosts]
    for host in hosts:
        hosts[host].update(inventory_dir="/srv/one", aurora_cluster_security="authentication")
    assert problems_of(hosts, groups) == []
    hosts["mesos-slave1"]["inventory_dir"] = "/srv/two"
    (line,) = problems_of(hosts, groups)
    assert line.startswith("group aurora_cluster: members disagree on aurora_cluster_secrets_directory (")
    assert "mesos-slave1: /srv/two/.secrets" in line
    for host in hosts:
        hosts[host]["aurora_cluster_secrets_directory"] = "/srv/secrets"
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize("variable", preflight.OWN.values())
def test_a_name_that_all_members_are_told(variable):
    hosts, groups = cluster(mesos_master=3, mesos_slave=2, aurora_scheduler=3)
    for host in hosts:
        hosts[host][variable] = "www.example.org"
    (line,) = problems_of(hosts, groups)
    assert f"have the same {variable} (www.example.org): set a unique value on each host" in line


def test_two_daemons_with_one_directory():
    hosts, groups = cluster()
    hosts["aurora-scheduler1"]["aurora_scheduler_backup_dir"] = "/var/lib/aurora/scheduler/db/"
    hosts["zookeeper1"].update(zookeeper_data_dir="/srv/zk", zookeeper_data_log_dir="/srv/zk")
    (line,) = problems_of(hosts, groups)
    assert line.startswith(
        "host aurora-scheduler1: aurora_scheduler_log_file_path and aurora_scheduler_backup_dir are set to the same directory"
    )


@pytest.mark.parametrize(
    ("host", "variables", "hidden_by"),
    [
        ("zookeeper1", {"zookeeper_data_dir": "/tmp/zookeeper"}, "PrivateTmp"),
        ("mesos-master1", {"mesos_master_work_dir": "/home/mesos"}, "ProtectHome"),
        ("aurora-scheduler1", {"aurora_scheduler_backup_dir": "/usr/backups"}, "ProtectSystem"),
        ("mesos-slave1", {"mesos_slave_work_dir": "/root/mesos"}, ""),  # the observer is let in
        ("mesos-slave1", {"mesos_slave_work_dir": "/usr/mesos"}, ""),
        ("mesos-master1", {"mesos_master_work_dir": "/homes/mesos"}, ""),
        ("zookeeper1", {"zookeeper_data_dir": "/tmp/a", "zookeeper_unit_options": {"PrivateTmp": False}}, ""),
        ("zookeeper1", {"zookeeper_data_dir": "/etc/a", "zookeeper_unit_options": {"ReadWritePaths": "/etc/a"}}, ""),
    ],
)
def test_a_directory_that_the_unit_hides(host, variables, hidden_by):
    hosts, groups = cluster()
    hosts[host].update(variables)
    lines = problems_of(hosts, groups)
    assert [f"because of the systemd setting {hidden_by}: use a path under" in line for line in lines] == [True] * bool(
        hidden_by
    )
    assert all(line.startswith(f"host {host}: the service cannot use {next(iter(variables))} (/") for line in lines)


def test_a_heap_that_begins_larger_than_it_may_become():
    hosts, groups = cluster()
    hosts["zookeeper1"]["zookeeper_java_options"] = "-Xms2g -Xmx512m"
    (line,) = problems_of(hosts, groups)
    assert line.startswith(
        "host zookeeper1: zookeeper_java_options: the initial heap size (-Xms, 2048 MiB) exceeds the maximum (-Xmx, 512 MiB)"
    )


@pytest.mark.parametrize(
    ("user", "sound"),
    [("hush, web", True), ('"hu,sh", admin', True), ("hush", True), ("hu,sh, web", False), ("hush, wbe", False)],
)
def test_a_role_that_nobody_has_told(user, sound):
    hosts, groups = cluster()
    hosts["aurora-scheduler1"].update(aurora_scheduler_users={"ann": user}, aurora_scheduler_roles={"web": "*"})
    lines = problems_of(hosts, groups)
    assert len(lines) == (not sound)
    assert all("ann has a role that is neither admin nor defined in aurora_scheduler_roles" in line for line in lines)


ANYBODY = {"principals": {"type": "ANY"}, "users": {"type": "NONE"}}


@pytest.mark.parametrize(
    ("acls", "sound"),
    [
        ({"permissive": False, "run_tasks": [ANYBODY], "view_roles": []}, True),
        ({"register_frameworks": [{"principals": {"values": ["aurora"]}, "roles": {"type": "ANY"}}]}, True),
        ({"teardown_frameworks": [{"principals": {}, "framework_principals": {}, "why": "a note"}]}, True),
        ({"teardown_frameworks": [ANYBODY]}, False),
        ({"run_tasks": [{"principals": {"type": "ANY"}}]}, False),
        ({"run_tasks": [{"principals": {"type": "ANY"}, "users": {"values": [1000]}}]}, False),
        ({"permissive": "no"}, False),
        ({"run_tasks": ANYBODY}, False),
        ({"run_tasks": ["aurora"]}, False),
        ({"run_tasks": [{"principal": {"type": "ANY"}, "users": {"type": "ANY"}}]}, False),
        ({"run_tasks": [{"principals": {"type": "ALL"}}]}, False),
        ({"run_tasks": [{"principals": ["aurora"]}]}, False),
        ({"run_tasks": [{"principals": {"values": "aurora"}}]}, False),
    ],
)
def test_acls_with_which_a_master_would_not_start(acls, sound):
    hosts, groups = cluster()
    hosts["mesos-master1"]["mesos_master_acls"] = acls
    lines = problems_of(hosts, groups)
    assert len(lines) == (not sound)
    assert all(line.startswith(f"host mesos-master1: mesos_master_acls: {next(iter(acls))} must be ") for line in lines)


def test_a_network_that_is_none():
    hosts, groups = cluster()
    for host in hosts:
        hosts[host]["firewall_admin_cidrs"] = ["192.0.2.0/24", "10.0.0.300/24"]
    (line,) = problems_of(hosts, groups)
    assert "firewall_admin_cidrs: '10.0.0.300/24' does not appear to be" in line


def test_teams_need_a_valid_network_and_a_port_with_tls():
    hosts, groups = cluster()
    for host in hosts:
        hosts[host].update(firewall_team_cidrs="192.0.2.0/24, office", aurora_scheduler_tls_port=0)
    said = "\n".join(problems_of(hosts, groups))
    assert "firewall_team_cidrs: 'office' does not appear to be" in said
    assert "firewall_team_cidrs opens only the scheduler's port with TLS: set aurora_scheduler_tls_port" in said


@pytest.mark.parametrize("ports", ["0", 65536, "32000-31000", "31000-99999"])
def test_public_ports_that_are_none(ports):
    hosts, groups = cluster()
    hosts["mesos-slave1"]["firewall_public_ports"] = ["80", 443, "31000-32000", ports]
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"host mesos-slave1: firewall_public_ports: {ports} must be a port from 1 to 65535")


def test_a_slip_in_the_name_of_a_server():
    hosts, groups = cluster()
    hosts["mesos-master1"]["mesos_master_zk"] = "zk://zookeper1:2181,zookeeper2:2181/mesos"
    (line,) = problems_of(hosts, groups)
    assert line == "host mesos-master1: mesos_master_zk refers to unknown host zookeper1: did you mean zookeeper1?"


def test_a_quorum_of_none():
    hosts, groups = cluster()
    hosts["mesos-master1"]["mesos_master_quorum"] = 0
    (line,) = problems_of(hosts, groups)
    assert (
        "mesos_master_quorum (0) is not a valid quorum for group mesos_master, which has 1 member: set the variable to 1"
        in line
    )


@pytest.mark.parametrize(
    ("name", "content", "said"),
    [
        (
            "operator",
            b"it's\n",
            "contains invalid password files (operator): a password must not be empty and may contain only ASCII letters",
        ),
        (
            "agent",
            b"",
            "contains invalid password files (agent): a password must not be empty and may contain only ASCII letters",
        ),
        ("ca.crt", b"\x30\x82\x04\x00", "contains an invalid ca.crt: no PEM certificate found"),
        ("", b"a file", "cannot be read: [Errno 20] Not a directory"),
    ],
)
def test_secrets_that_cannot_be_read(tmp_path, name, content, said):
    hosts, groups = cluster()
    groups["aurora_cluster"] = [*hosts]
    (tmp_path / "secrets").mkdir() if name else None
    (tmp_path / "secrets" / name if name else tmp_path / "secrets").write_bytes(content)
    for host in hosts:
        hosts[host].update(aurora_cluster_security="tls", aurora_cluster_secrets_directory=str(tmp_path / "secrets"))
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"all 5 hosts: {tmp_path}/secrets (aurora_cluster_secrets_directory) {said}")


def test_secrets_are_not_kept_in_an_installed_collection():
    hosts, groups = cluster()
    groups["aurora_cluster"] = [*hosts]
    for host in hosts:
        hosts[host].update(
            aurora_cluster_security="tls",
            inventory_dir="~/.ansible/collections/ansible_collections/aurora/cluster/inventory",
        )
    (line,) = problems_of(hosts, groups)
    assert "(aurora_cluster_secrets_directory) is inside a collection" in line


def test_an_authority_s_key_that_is_not_its_own(certificates, tmp_path):
    hosts, groups = cluster()
    groups["aurora_cluster"] = ["mesos-slave1"]
    hosts["mesos-slave1"].update(aurora_cluster_security="tls", aurora_cluster_secrets_directory=str(tmp_path))
    (tmp_path / "ca.crt").write_text(certificates[0].read("ca.crt"))
    (tmp_path / "ca.key").write_text(certificates[0].read("ca.key"))
    assert problems_of(hosts, groups) == []
    (tmp_path / "ca.key").write_text(certificates[1].read("ca.key"))
    (line,) = problems_of(hosts, groups)
    assert line.endswith("contains ca.key, which does not match ca.crt")


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    """What a user brings along: certificates of two authorities, and no authority's key."""
    stores = [Secrets(str(tmp_path_factory.mktemp("secrets"))) for _number in range(2)]
    for store in stores:
        store.certificate("mesos-slave1", ["mesos-slave1", "192.0.2.4"])
    return stores


def other_authority(directory, other):
    (directory / "ca.crt").write_text(other.read("ca.crt"))


@pytest.mark.parametrize(
    ("spoil", "told"),
    [
        (
            lambda directory, _: (directory / "ca.crt").rename(directory / "ca.key"),
            "contains certificates or a key, but the CA certificate ca.crt is missing",
        ),
        (lambda directory, _: (directory / "mesos-slave1.key").unlink(), "contains mesos-slave1.crt but not its key"),
        (other_authority, "contains mesos-slave1.crt, which was not signed by ca.crt"),
        (
            None,
            "contains mesos-slave1.crt, which is not valid for 192.0.2.99 (subject alternative names: mesos-slave1, 192.0.2.4)",
        ),
        ("late", "contains mesos-slave1.crt, which is valid only until"),
    ],
)
def test_certificates_of_a_user_that_cannot_work(certificates, tmp_path, monkeypatch, spoil, told):
    hosts, groups = cluster()
    groups["aurora_cluster"] = ["mesos-slave1"]
    found = {"aurora_cluster_security": "tls", "aurora_cluster_secrets_directory": str(tmp_path)}
    hosts["mesos-slave1"].update(found, cluster_address="192.0.2.4", ansible_host="192.0.2.4")
    assert problems_of(hosts, groups) == []
    for name in ("ca.crt", "mesos-slave1.crt", "mesos-slave1.key"):
        (tmp_path / name).write_text(certificates[0].read(name))
    assert problems_of(hosts, groups) == []
    if spoil is None:
        hosts["mesos-slave1"]["cluster_address"] = "192.0.2.99"
    elif spoil == "late":
        late = stored._now() + datetime.timedelta(days=stored.HOST_DAYS + 1)
        monkeypatch.setattr(stored, "_now", lambda: late)
    else:
        spoil(tmp_path, certificates[1])
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"host mesos-slave1: {tmp_path} (aurora_cluster_secrets_directory) {told}")


def test_an_authority_may_be_deleted_to_get_another(certificates, tmp_path, monkeypatch):
    """What it signed is made anew; what another one signed is a user's own, whose ca.crt is missing."""
    hosts, groups = cluster()
    groups["aurora_cluster"] = ["mesos-slave1"]
    hosts["mesos-slave1"].update(aurora_cluster_security="tls", aurora_cluster_secrets_directory=str(tmp_path))
    for name in ("mesos-slave1.crt", "mesos-slave1.key"):
        (tmp_path / name).write_text(certificates[0].read(name))
    assert problems_of(hosts, groups) == []
    monkeypatch.setattr(stored, "AUTHORITY_NAME", "a company's CA")
    (line,) = problems_of(hosts, groups)
    assert "contains certificates or a key, but the CA certificate ca.crt is missing" in line


@pytest.mark.parametrize(("security", "refused"), [("none", False), ("authentication", True)])
def test_a_password_of_a_secured_cluster_is_not_on_a_command_line(security, refused):
    hosts, groups = cluster()
    for host in hosts:
        hosts[host]["aurora_cluster_security"] = security
    hosts["aurora-scheduler1"]["aurora_scheduler_options"] = {"zk_digest_credentials": "aurora:hush"}
    lines = problems_of(hosts, groups)
    assert len(lines) == refused
    assert "hush" not in "".join(lines)


def test_tls_in_front_of_aurora_needs_certificates():
    hosts, groups = cluster()
    scheduler = groups["aurora_scheduler"][0]
    for host in hosts:
        hosts[host]["aurora_cluster_security"] = "authentication"
    assert problems_of(hosts, groups) == []
    hosts[scheduler]["aurora_scheduler_tls_port"] = 8443
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"host {scheduler}: aurora_scheduler_tls_port requires a certificate")
