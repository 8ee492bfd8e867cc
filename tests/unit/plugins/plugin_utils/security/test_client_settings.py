# SPDX-License-Identifier: GPL-3.0-or-later
"""What clusters.json says about schedulers and observers."""

from ansible_collections.aurora.cluster.plugins.plugin_utils._security.client_settings import describe_servers

GROUPS = {"aurora_scheduler": ["b", "a"], "mesos_slave": ["c", "d", "e"]}


def describe(shared, zookeeper=True, **own):
    return describe_servers({host: {**shared, **own.get(host, {})} for host in "abcde"}, GROUPS, "ca.crt", zookeeper)


def test_a_plain_cluster_needs_nothing_but_zookeeper():
    plain = {"aurora_cluster_security": "none"}
    assert describe(plain) == {}
    assert describe(plain, zookeeper=False, a={"aurora_scheduler_hostname": "first"}) == {
        "scheduler_uris": ["http://first:8081", "http://b:8081"]
    }


def test_with_tls_the_addresses_have_the_names_of_the_certificates():
    shared = {"aurora_cluster_security": "tls", "aurora_scheduler_tls_port": "8443", "mesos_slave_observer_port": 1400}
    own = {"a": {"aurora_scheduler_hostname": "first"}, "d": {"mesos_slave_hostname": "fourth"}}
    assert describe(shared, **own, e={"mesos_slave_observer_port": "1500"}) == {
        "scheduler_uris": ["https://a:8443", "https://b:8443"],
        "ca_file": "ca.crt",
        "observer_scheme": "https",
        "observer_port": 1400,
        "observers": {"fourth": "https://d:1400", "e": "https://e:1500"},
    }


def test_a_scheduler_without_tls_is_left_out_beside_one_with_tls():
    found = describe({"aurora_cluster_security": "tls"}, zookeeper=False, a={"aurora_scheduler_tls_port": 0})
    assert found["scheduler_uris"] == ["https://b:8443"]


def test_clients_rely_on_no_proxy_while_a_scheduler_lacks_it():
    held, upgraded = {"_common_holds": ["proxy"]}, {"_common_keeps": ["proxy"]}
    assert "scheduler_uris" not in describe(held, a=upgraded)
    assert describe(held, zookeeper=False, a=upgraded)["scheduler_uris"] == ["https://a:8443", "http://b:8081"]
