# SPDX-License-Identifier: GPL-3.0-or-later
"""What preflight says about routes and certificates, and which settings a balancer gets from the inventory."""

from __future__ import annotations

import datetime
import subprocess
import time

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import balancer as balancing_balancer
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import routes as balancing_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.balancers import check_own_addresses
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates as security_certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import certificate_names
from cryptography import x509
from cryptography.hazmat.primitives import hashes

GROUPS = {"cluster_balancer": ["lb"], "zookeeper": ["zk"], "aurora_scheduler": ["s"], "mesos_slave": ["a", "b"]}
TCP = {"job": "a/b/c", "protocol": "tcp", "listen": 6379}


class Hostvars(dict):
    _loader = DataLoader()

    def __missing__(self, _host):
        return {}


def with_balancer(**variables):
    def change(groups):
        host = next(iter(groups["devtools"]["hosts"]))
        named = {f"cluster_balancer_{name}": value for name, value in variables.items()}
        groups["cluster_balancer"] = {"hosts": {host: None}, "vars": named}

    return change


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    directory = tmp_path_factory.mktemp("certificates")
    for name, names in {"shop": ["shop.example.org"], "all": ["*.example.org"]}.items():
        certificate, key = Secrets(str(directory)).certificate(name, names)
        whole = (directory / "ca.crt").read_text() + key + certificate
        (directory / f"{name}.pem").write_text(whole, encoding="utf-16", newline="\r\n")
    return directory


def test_other_spellings_of_a_route_mean_the_same():
    [route], problems = balancing_routes.parse_routes({"Bücher.Example.org./Api/": " www/prod/api "})
    assert (route["name"], route["job"], problems) == ("xn--bcher-kva.example.org/Api", "www/prod/api", [])
    assert route["backend"] == "route:xn--bcher-kva.example.org:Api"


@pytest.mark.parametrize(
    ("written", "sent"),
    [("Straße.test", "xn--strae-oqa.test"), ("βόλος.test", "xn--nxasmm1c.test"), ("ΒΌΛΟΣ.test", "xn--nxasmq6b.test")],
)
def test_a_host_name_is_encoded_as_clients_do_today(written, sent):
    assert balancing_routes.normalize_host(written) == sent


def test_the_keys_of_a_route_are_read_as_people_type_them():
    typed = {"job": "a/b/c", "timeout": "300", "sticky": "Yes", "retry": "false", "protocol": "HTTP"}
    clean = {"job": "a/b/c", "timeout": 300, "sticky": True, "retry": False}
    assert balancing_routes.parse_routes({"*": typed}) == (balancing_routes.parse_routes({"*": clean})[0], [])


def test_agents_learn_the_routes_and_a_tcp_route_learns_the_machines():
    balancer = {
        "cluster_balancer_routes": {"db": {**TCP, "standby": "yes"}, "*": {"job": "a/b/c", "port": "http"}},
        "ansible_host": "alias",
    }
    hostvars = Hostvars(lb=balancer | {"cluster_address": "10.0.0.1"}, a={"cluster_address": ["10.0.0.2", "fd00::2"]})
    groups = GROUPS | {"aurora_cluster": ["lb", "a"]}
    assert balancing_routes.list_tcp_clients(hostvars, groups) == ["10.0.0.1", "10.0.0.2", "fd00::2"]
    assert balancing_routes.list_routed_jobs(hostvars, groups) == {
        "a/b/c": {
            "*": {"port": "http", "protocol": "http", "standby": False},
            "db": {"port": "", "protocol": "tcp", "standby": True},
        }
    }


@pytest.mark.parametrize(
    ("routes", "said"),
    [
        *(
            ({name: "a/b/c"}, "the name must be")
            for name in ("https://shop", "shop:80", "*.example.org", "/api", "a b", "a/../b", "a/b c", "a\nb", "", 1)
        ),
        *(({"*": job}, "the job must be") for job in ("example/a/b/c", "web", None, "a/../c", ["a/b/c"], {})),
        ({"*": {"job": "a/b/c", "prot": "http"}}, "unknown key prot"),
        ({"*": {"job": "a/b/c", "port": 8080}}, "port must be the name"),
        ({"*": {"job": "a/b/c", "health": "health"}}, "health must be a path"),
        *(({"*": {"job": "a/b/c", "timeout": value}}, "timeout must be") for value in ("5m", 0, 1.5, True, None)),
        ({"*": {"job": "a/b/c", "sticky": "cookie"}}, "sticky must be true or false"),
        ({"*": {"job": "a/b/c", "protocol": "udp"}}, "protocol must be one of http, grpc, tcp"),
        ({"*": {"job": "a/b/c", "protocol": "grpc", "health": "/"}}, "health does not work with the protocol grpc"),
        ({"db": {"job": "a/b/c", "listen": 6379}}, "listen does not work with the protocol http"),
        ({"db": TCP | {"retry": False}}, "retry does not work with the protocol tcp"),
        ({"db": {"job": "a/b/c", "protocol": "tcp"}}, "listen must be the port"),
        ({"db": TCP | {"listen": 70000}}, "listen must be the port"),
        ({"db": TCP | {"networks": ["10.0.0.1/8"]}}, "has host bits set"),
        ({"*": TCP}, "give it a plain name"),
        ({"shop": "a/b/c", "SHOP/": "a/b/d"}, "another spelling"),
    ],
)
def test_a_malformed_route_is_refused(routes, said):
    [problem] = balancing_routes.parse_routes(routes)[1]
    assert said in problem


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({"routes": {"shop:80": "a/b/c"}}, "cluster_balancer_routes: shop:80: the name must be"),
        ({"routes": ["a/b/c"]}, "cluster_balancer_routes"),
        ({"redirect": True}, "HTTPS is off"),
        ({"addresses": "everywhere"}, "is not an IP address"),
        ({"proxy_cidrs": "10.0.0.0/24, proxy"}, "proxy is not an IP address or a network"),
        ({"backend_lines": ["default-server maxconn 7"]}, "default-server for instances that start later"),
        ({"backend_lines": ["retries 1\n balance  static-rr"]}, "use balance roundrobin"),
        ({"backend_lines": ["hash-type map-based"]}, "use hash-type consistent"),
        ({"port": 8190}, "are set to the same port"),
        ({"routes": {"db": TCP, "cache": TCP}}, "routes.cache.listen and cluster_balancer_routes.db.listen are set"),
        ({"server_timeout": "60s"}, "cluster_balancer_server_timeout"),
        ({"certificates": {"shop": "shop.pem"}}, "is not the absolute path"),
        ({"certificates": {"shop": {"cert": "/a", "key": "/b"}}}, "expected authority"),
    ],
)
def test_preflight_names_the_fault(checked, variables, said):
    [problem] = checked(with_balancer(**variables)).problems
    assert said in problem


def test_preflight_checks_each_certificate_against_its_name_and_key(checked, files):
    certificates = {
        "Shop.example.org": {"certificate": f"{files}/shop.crt", "key": f"{files}/shop.key"},
        "www.example.org": f"{files}/all.pem",
        "*.example.org": f"{files}/all.pem",
        "*": "authority",
        "a.b.example.org": f"{files}/all.pem",
        "key.example.org": {"certificate": f"{files}/all.crt", "key": f"{files}/shop.key"},
    }
    name, key = checked(with_balancer(certificates=certificates)).problems
    assert "is not valid for a.b.example.org (subject alternative names: *.example.org)" in name
    assert "key.example.org: the key in" in key


@pytest.mark.system
@pytest.mark.parametrize(
    ("options", "said"),
    [("rsa-pss", "an RSA-PSS key"), ("rsa:1024", "a key of 1024 bits"), ("rsa:2048 -sha1", "with SHA-1")],
)
def test_preflight_refuses_a_certificate_that_haproxy_cannot_load(checked, files, options, said):
    command = f"openssl req -x509 -CA ca.crt -CAkey ca.key -newkey {options} -nodes -subj /CN=old -keyout - -out -"
    made = subprocess.run(command.split(), cwd=files, check=True, capture_output=True)
    (files / "old.pem").write_bytes(made.stdout)
    [problem] = checked(with_balancer(certificates={"*": f"{files}/old.pem"})).problems
    assert said in problem


def test_preflight_refuses_a_certificate_that_is_not_valid_yet(checked, files):
    key, start = security_certificates.key((files / "shop.key").read_bytes()), datetime.datetime(2999, 1, 1)
    name = x509.Name.from_rfc4514_string("CN=later")
    later = x509.CertificateBuilder(name, name, key.public_key(), 1, start, start).sign(key, hashes.SHA256())
    (files / "later.pem").write_text(security_certificates.pem(later) + security_certificates.pem(key))
    [problem] = checked(with_balancer(certificates={"*": f"{files}/later.pem"})).problems
    assert "keep the former certificate until then" in problem


def test_preflight_warns_of_an_address_that_the_machine_lacks():
    class Warnings(list):
        def add(self, text, _host):
            self.append(text)

    warnings, variables = Warnings(), {"cluster_balancer_addresses": ["::", "127.0.0.2", "192.0.2.1", "192.0.2.7"]}
    check_own_addresses(variables, ["127.0.0.0/8", "192.0.2.1", "::1"], "lb", warnings)
    [warning] = warnings
    assert "192.0.2.7 is not assigned" in warning


def test_preflight_refuses_executors_that_announce_nothing(checked):
    def change(groups):
        with_balancer()(groups)
        groups["aurora_scheduler"].setdefault("vars", {})["aurora_scheduler_options"] = {
            "thermos_executor_flags": "--announcer-ensemble="
        }

    [problem] = checked(change).problems
    assert "add --announcer-ensemble" in problem


def test_a_balancer_gets_its_own_certificate_first_and_the_default_file_first(files):
    given = {"shop.example.org": f"{files}/shop.pem", "*": "authority"}
    variables = {"cluster_balancer_certificates": given, "cluster_balancer_routes": {"wiki/a": "a/b/c"}}
    cluster, before = (Hostvars(lb=variables), GROUPS), sorted(files.iterdir())
    assert balancing_balancer.balancer_certificates(*cluster, "lb", str(files))[0]["content"] == ""
    assert sorted(files.iterdir()) == before, "the filter has written"
    balancing_balancer.issue_certificate(*cluster, ["lb", "192.0.2.1"], str(files))
    found = balancing_balancer.balancer_certificates(*cluster, "lb", str(files))
    names = [certificate_names(security_certificates.certificates(one["content"].encode())[0]) for one in found]
    assert names == [["lb", "192.0.2.1", "wiki"], ["shop.example.org"]]
    assert 0 < found[0]["expires"] - time.time() <= found[0]["lifetime"]


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        (None, ("zk:2181", "/aurora", "")),
        ("--announcer-ensemble z:1 --images --announcer-serverset-path='/s/'", ("z:1", "/s", "")),
        ("--announcer-ensemble='y:1, z:1,'", ("y:1,z:1", "/aurora", "")),
        ("--announcer-ensemble=z:1 --announcer-zookeeper-auth-config=/etc/l", ("z:1", "/aurora", "/etc/l")),
        (
            f"--announcer-ensemble=z:1 --announcer-zookeeper-auth-config={balancing_routes.OWN_LOGIN}",
            ("z:1", "/aurora", ""),
        ),
    ],
)
def test_the_watcher_follows_the_flags_of_the_executors(flags, expected):
    hostvars = Hostvars(s={"aurora_scheduler_options": {"thermos_executor_flags": flags}})
    settings = balancing_balancer.watcher_settings(hostvars, GROUPS)
    assert (settings["ensemble"], settings["path"], settings["login"]) == expected


def test_no_port_of_a_daemon_is_accepted_even_if_another_agent_offers_it():
    hostvars = Hostvars(a={"mesos_slave_resources": {"ports": "[5051-5060]"}, "mesos_slave_port": 31500})
    settings = balancing_balancer.watcher_settings(hostvars, GROUPS)
    assert (settings["ports"], settings["reserved_ports"]) == ([[5051, 5060], [31000, 32000]], [5051, 31500])
