# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles make of the settings of security and of the firewall."""

from __future__ import annotations

import base64
import re
import stat
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

ROLES = Path(__file__).parents[3] / "roles"


def value(role: str, name: str, **given):
    """One of a role's internal variables, as it comes out of what an inventory gives."""
    loader = DataLoader()
    variables = loader.load_from_file(str(ROLES / role / "vars/main.yml"), trusted_as_template=True)
    return Templar(loader, variables={**variables, **given}).template(trust_as_template(f"{{{{ {name} }}}}"))


@pytest.mark.parametrize("given", [{}, {"aurora_cluster_secrets_directory": ""}])
def test_secrets_are_beside_the_inventory_unless_somebody_says_otherwise(given):
    assert value("_common", "_common_secrets_directory", inventory_dir="/srv", **given) == "/srv/.secrets"


@pytest.mark.parametrize(("group", "there"), [("mesos_slave", True), ("mesos_master", False)])
def test_executors_alone_have_the_login_for_announcing(group, there):
    """It goes to ZooKeeper in the clear, so it must not tell the password that it is made of."""
    known = {
        "aurora_cluster_security": "authentication",
        "_common_secrets": {"executors": "hush"},
        "_common_credentials": {},
    }
    files = value("_common", "_common_machine_files | aurora.cluster._files", group_names=[group], **known)
    found = files.get("/etc/aurora-cluster/aurora-executor-zookeeper.json")
    assert bool(found) == there
    if found:
        assert (found["owner"], found["mode"], "hush" in found["content"]) == ("root", "0600", False)
        assert yaml.safe_load(found["content"])["auth"][0]["credential"].startswith("executors:")


@pytest.mark.parametrize(
    ("options", "closed"),
    [
        ({"ssl.keyStore.password": "hush"}, {"group": "zk", "mode": "0640", "secret": True}),
        ({"maxClientCnxns": 60}, {"group": "root", "mode": "0644", "secret": False}),
    ],
)
def test_a_password_among_zookeeper_s_options_is_its_daemon_s_alone(options, closed):
    given = {"zookeeper_options": options, "zookeeper_group": "zk", "_common_secured": False}
    settings = (
        "__zookeeper_files | selectattr('template', 'defined') | selectattr('template', 'eq', 'zoo.cfg.j2') | first"
    )
    assert {key: value("zookeeper", f"({settings}).{key}", **given) for key in closed} == closed


def test_nobody_else_reads_the_digests_of_secrets(tmp_path):
    """Who knows that of a file with a password alone can try passwords against it."""
    (secret := tmp_path / "secret").write_text("hush")
    texts = dict.fromkeys(("description", "user", "group", "environment_file", "exec_start"), "")
    daemon = {"unit": "a.service", "programs": [], "unit_section": {}, "service_section": {}, **texts}
    template = trust_as_template((ROLES / "_common/templates/unit.service.j2").read_text())
    unit = Templar(DataLoader(), variables={"daemon": daemon, "paths": [str(secret)]}).template(template)
    (command,) = re.findall(r"^ExecStartPre=\+/bin/sh -c '(.*sha256sum.*)'$", unit, re.MULTILINE)
    subprocess.run(["sh", "-c", command.replace("/run/aurora-cluster", str(tmp_path / "notes"))], check=True)
    assert stat.S_IMODE((tmp_path / "notes/a.service.sha256").stat().st_mode) == 0o600


@pytest.mark.parametrize("name", ["a1", "cafe.fed", "zk1", "fe80::1%eth0"])
def test_a_firewall_has_addresses_and_no_names(name):
    """nftables would look up a name, and have no rules at all after a boot without an answer."""
    machines = {name: {"ansible_host": name, "cluster_address": ["192.0.2.1", "2001:db8::1"]}}
    found = value("firewall", "__firewall_members", groups={"aurora_cluster": [name]}, hostvars=machines)
    assert found == ["192.0.2.1", "2001:db8::1"]


def test_new_rules_are_kept_only_while_the_machine_has_not_taken_them_back():
    """Stopping the timer fails once it has run; rules that are kept before would lock the controller out after a reboot."""
    tasks = yaml.safe_load((ROLES / "firewall/tasks/_change.yml").read_text())
    commands = [task.get("ansible.builtin.command", {}).get("argv", [""]) for task in tasks]
    first = [argv[0] for argv in commands]
    [kept] = [at for at, task in enumerate(tasks) if " mv " in task.get("ansible.builtin.shell", {}).get("cmd", "")]
    assert first.index("systemctl") < kept


@pytest.mark.parametrize(
    ("path", "refused"),
    [
        ("/quitquitquit", True),
        ("/quitquitquit/", True),
        ("/abortabortabort;x", True),
        ("/scheduler/..;/logconfig", True),  # Aurora drops the semicolon, and then has /logconfig
        ("/mname/www-data/prod/hello/0", True),
        ("/scheduler/www-data/prod/quitquitquit", False),
        ("/scheduler/www-data/prod/mname", False),
        ("/api", False),
        ("/", False),
    ],
)
def test_the_proxy_refuses_what_ends_a_scheduler(path, refused):
    """nginx compares a path without escapes, dots and double slashes; molecule/secured asks it."""
    template = (ROLES / "aurora_scheduler/templates/aurora-proxy.conf.j2").read_text()
    (pattern,) = re.findall(r'location ~ "(.*)" {\s+return 403;', template)
    assert bool(re.search(pattern, path)) is refused


def test_the_proxy_and_the_balancers_reload_need_nothing_in_the_machines_tmp():
    """With PrivateTmp, systemd starts no command of a running unit once /tmp has been emptied.

    With TemporaryFileSystem, it starts none in a container that may not mount. It leaves out the other protections there.
    """
    balancer = yaml.safe_load((ROLES / "cluster_balancer/vars/main.yml").read_text())
    proxy = yaml.safe_load((ROLES / "aurora_scheduler/vars/main.yml").read_text())["__aurora_scheduler_proxy"]
    reloaded = balancer["__cluster_balancer_service_section"] | balancer["__cluster_balancer_haproxy_section"]
    for section in (reloaded, proxy["service_section"]):
        assert not {"PrivateTmp", "TemporaryFileSystem"} & section.keys()


def test_every_other_command_of_a_running_unit_starts_outside_its_private_tmp():
    found = {}
    for path in ROLES.glob("*/vars/**/*.yml"):
        later = re.findall(r"^ *(?:Exec(?:Reload|Stop\w*)|exec_reload):(?: >-)?\s+(.*)", path.read_text(), re.MULTILINE)
        if later and "cluster_balancer" not in path.parts:
            found[path.relative_to(ROLES).parts[0]] = later
    for role in ("aurora_scheduler", "mesos_master"):
        user = f"--reuid={{{{ {role}_user }}}} --regid={{{{ {role}_group }}}}"
        assert found.pop(role) == [f"-+/usr/bin/setpriv {user} --init-groups --no-new-privs"]
    assert found == {}


@pytest.mark.parametrize("ports", [["80", 8081], ["8000-9000", "31000-32000"], []])
@pytest.mark.parametrize("security", ["none", "tls"])
def test_a_secured_scheduler_is_public_only_by_its_own_port(ports, security):
    machine = {
        "inventory_hostname": "one",
        "group_names": ["aurora_scheduler"],
        "groups": {"aurora_scheduler": ["one"]},
    }
    told = {"hostvars": {"one": {}}, "firewall_public_ports": ports, "aurora_cluster_security": security}
    closed = value("firewall", "__firewall_closed", **machine, **told)
    assert closed == (["8081"] if security == "tls" and 8081 not in ports else [])


@pytest.mark.parametrize("runs", [True, False])
@pytest.mark.parametrize("moment", ["ExecStartPost", "ExecReload", "ExecStopPost"])
def test_rules_that_nftables_service_clears_are_loaded_again_unless_they_were_stopped(
    tmp_path, monkeypatch, moment, runs
):
    """Debian's unit clears all tables at each of these moments."""
    template = trust_as_template((ROLES / "firewall/templates/nftables.conf.j2").read_text())
    names = {name: value("firewall", name) for name in ("__firewall_unit", "__firewall_rules")}
    unit = Templar(DataLoader(), variables=names).template(template)
    (command,) = re.findall(rf"^{moment}=-/bin/sh -c '(.*)'$", unit, re.MULTILINE)
    for program, status in (("systemctl", 0 if runs else 3), ("nft", 0)):
        (tmp_path / program).write_text(f'#!/bin/sh\necho {program} "$@" >>{tmp_path}/asked\nexit {status}\n')
        (tmp_path / program).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    subprocess.run(["sh", "-c", command], check=True)
    loaded = "nft --file /etc/aurora-cluster/firewall.nft\n" if runs else ""
    asked = "systemctl --quiet is-active aurora-cluster-firewall.service\n"
    assert (tmp_path / "asked").read_text() == asked + loaded


@pytest.mark.parametrize(("port", "proxy"), [(0, False), ("0", False), (8443, True), ("8443", True)])
def test_a_port_may_be_text_as_the_command_line_gives_it(port, proxy):
    given = {"_common_tls": True, "_common_held_back": [], "aurora_scheduler_tls_port": port}
    assert value("aurora_scheduler", "__aurora_scheduler_has_proxy", **given) == proxy


@pytest.mark.parametrize("seconds", [60, "60"])
def test_half_of_the_time_to_undo_may_be_text_too(seconds):
    tasks = DataLoader().load_from_file(str(ROLES / "firewall/tasks/_change.yml"), trusted_as_template=True)
    (timeout,) = [task[name]["timeout"] for task in tasks for name in task if name.endswith("wait_for_connection")]
    assert Templar(DataLoader(), variables={"firewall_undo_after": seconds}).template(timeout) == 30


@pytest.mark.parametrize(
    ("given", "address"),
    [
        ({"cluster_address": ["fd00::1", "10.0.0.1"], "ansible_host": "192.0.2.1"}, "10.0.0.1"),
        ({"ansible_host": "192.0.2.1"}, "192.0.2.1"),
        ({"ansible_host": "192.0.2.1", "hosts_manage": False}, "192.0.2.1"),
        ({"hosts_manage": False}, "10.0.0.7"),
        ({"ansible_host": "zk1.example.org", "hosts_manage": "no"}, "10.0.0.7"),
    ],
)
def test_daemons_listen_at_an_address_also_where_names_are_in_dns(given, address):
    asked = {"names": {"zk1": ["10.0.0.7", "10.0.0.8"]}}
    assert value("_common", "_common_address", inventory_hostname="zk1", _common_machine=asked, **given) == address
    machine = {"inventory_hostname": "zk1", "_common_machine": asked, "hostvars": {"zk1": {}}, "group_names": []}
    assert address in value("_common", "_common_certified.names", **machine, **given)


@pytest.mark.parametrize("off", ["", "LIBPROCESS_SSL_VERIFY_SERVER_CERT", "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH"])
def test_a_scheduler_asks_for_no_client_certificate_if_the_user_has_turned_off_a_check_that_it_needs(off):
    given = {"__aurora_scheduler_is_java": True, "__aurora_scheduler_has_client_use": True, "_common_tls": True}
    given["aurora_scheduler_environment"] = {off: False}
    assert value("aurora_scheduler", "__aurora_scheduler_verifies_peers", **given) == (not off)


LOGIN = "https://ann:s%40cret@apt.example.org/mesos/"


def test_a_login_to_a_repository_is_for_root_alone():
    """Everybody can read apt's sources and the output of a run, and the address stood in both."""
    [source] = yaml.safe_load((ROLES / "_common/tasks/install/package_source.yml").read_text())
    _seen, block, *_others = source["block"]
    given = {name: trust_as_template(text) for name, text in block["vars"].items()}
    given["_common_package_source"] = {"url": LOGIN}
    templar = Templar(DataLoader(), variables=given)
    tasks = {task["name"]: task for task in block["block"]}
    login = tasks["Write the apt credentials for the repository"]
    file = {name: templar.template(trust_as_template(text)) for name, text in login["ansible.builtin.copy"].items()}
    assert file["content"] == "machine https://apt.example.org/mesos/\nlogin ann\npassword s@cret\n"
    assert (file["mode"], login["no_log"]) == ("0600", True)
    former = tasks["Remove the repository entry left by an earlier release"]
    name = templar.template(trust_as_template(former["ansible.builtin.deb822_repository"]["name"]))
    assert (name, former["no_log"]) == ("ann-s-40cret-apt-example-org-mesos-", True)
    source = tasks["Add the repository"]["ansible.builtin.deb822_repository"]
    assert templar.template(trust_as_template(source["uris"][0])) == "https://apt.example.org/mesos/"
    assert templar.template(trust_as_template(source["name"])) == "apt-example-org-mesos-"


@pytest.mark.parametrize(("text", "written"), [(None, True), ("X-Repolib-Name: a\n", True), ("Types: deb\n", False)])
def test_the_users_own_entry_for_a_repository_is_not_overwritten(text, written):
    [source] = yaml.safe_load((ROLES / "_common/tasks/install/package_source.yml").read_text())
    [task] = [task for task in source["block"][1]["block"] if task["name"] == "Add the repository"]
    read = {} if text is None else {"content": base64.b64encode(text.encode()).decode()}
    templar = Templar(DataLoader(), variables={"_common_source_file": read})
    assert templar.evaluate_conditional(trust_as_template(task["when"])) is written


def test_a_login_to_a_download_is_not_shown():
    download = yaml.safe_load((ROLES / "_common/tasks/install/fetch.yml").read_text())[1]
    templar = Templar(DataLoader(), variables={"_common_fetched": f"{LOGIN}mesos.tar"})
    asked = {
        name: templar.template(trust_as_template(download["ansible.builtin.get_url"][name]))
        for name in ("url", "url_username", "url_password")
    }
    assert asked == {
        "url": "https://apt.example.org/mesos/mesos.tar",
        "url_username": "ann",
        "url_password": "s@cret",
    }
    assert templar.template(trust_as_template(download["name"])) == "Download mesos.tar"
