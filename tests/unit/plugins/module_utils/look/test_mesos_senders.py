# SPDX-License-Identifier: GPL-3.0-or-later
"""What the audit says about the senders of the replicated logs, and about resource providers."""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import log_members, mesos_senders, upstream

CHECKED = "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH=true\n"
UPSTREAM = f"AURORA_ADMIN_PAGES=closed\nLIBPROCESS_PORT=8083\n{CHECKED}"
LOGIN = "MESOS_AUTHENTICATE_HTTP_READWRITE=true\n"
SITE = ". Run aurora.cluster.site"


@pytest.fixture
def judge(tmp_path, monkeypatch):
    def run(component, settings, state="", status=200, is_embedded=True, authority="ca.crt"):
        (tmp_path / "settings").write_text(settings)
        (tmp_path / "state").write_text(state)
        for module, name in ((mesos_senders, "MASTER"), (mesos_senders, "AGENT"), (upstream, "SETTINGS")):
            monkeypatch.setattr(module, name, str(tmp_path / "settings"))
        monkeypatch.setattr(log_members, "STATE", str(tmp_path / "state"))
        monkeypatch.setattr(mesos_senders, "is_embedded", lambda _unit: is_embedded)
        monkeypatch.setattr(mesos_senders, "credentials", lambda: {"authority": authority})
        problems, remarks = mesos_senders.check_senders(component, 5050, lambda *_request: status)
        return "".join([*(f"problem: {text}" for text in problems), *(f"remark: {text}" for text in remarks)])

    return run


@pytest.mark.parametrize(
    ("component", "settings", "more", "kind", "words"),
    [
        ("mesos_master", CHECKED, {"state": "address a\nadmits a b\n"}, "remark", "listens only to a, b"),
        (
            "mesos_master",
            CHECKED,
            {"state": "address a\nopen the address of m2 is unknown\n"},
            "problem",
            "m2 is unknown",
        ),
        ("mesos_master", CHECKED.replace("true", "false"), {}, "remark", "IP_MATCH is off"),
        ("mesos_master", CHECKED, {"is_embedded": False}, "remark", "only the embedded Mesos"),
        ("mesos_master", CHECKED, {}, "problem", SITE),
        ("aurora_scheduler", CHECKED, {}, "", ""),
        ("aurora_scheduler", UPSTREAM, {}, "problem", SITE),
        ("aurora_scheduler", UPSTREAM, {"authority": ""}, "remark", "no TLS"),
        ("aurora_scheduler", UPSTREAM.replace("true", "false"), {}, "remark", "IP_MATCH is off"),
        (
            "aurora_scheduler",
            f"{UPSTREAM}LIBPROCESS_SSL_VERIFY_SERVER_CERT=false\n",
            {},
            "remark",
            "SERVER_CERT is off",
        ),
        ("aurora_scheduler", f"{UPSTREAM}AURORA_GUARD=required\n", {}, "remark", "lacks client use"),
        (
            "aurora_scheduler",
            f"{UPSTREAM}LIBPROCESS_SSL_REQUIRE_CLIENT_CERT=true\n",
            {"status": 0},
            "remark",
            "asks for",
        ),
        ("aurora_scheduler", f"{UPSTREAM}LIBPROCESS_SSL_REQUIRE_CLIENT_CERT=true\n", {}, "problem", SITE),
        ("mesos_slave", LOGIN, {"status": 401}, "", ""),
        ("mesos_slave", LOGIN, {"status": 400}, "problem", SITE),
        ("mesos_slave", LOGIN, {"status": 400, "is_embedded": False}, "remark", "only the embedded Mesos"),
        (
            "mesos_slave",
            f"{LOGIN}MESOS_RESOURCE_PROVIDER_CONFIG_DIR=/p\n",
            {"status": 400},
            "remark",
            "config_dir is set",
        ),
    ],
)
def test_each_case_is_named(judge, component, settings, more, kind, words):
    said = judge(component, settings, **more)
    assert said.partition(":")[0] == kind
    assert words in said


@pytest.mark.parametrize("tunnel", ["", "/usr/bin/python3 -BES /usr/local/lib/cluster-master/zookeeper_tunnel.py "])
@pytest.mark.parametrize(("program", "is_embedded"), [("libexec/mesos/mesos", True), ("bin/clusterd", False)])
def test_the_embedded_master_is_recognised_behind_its_tunnel(tmp_path, monkeypatch, tunnel, program, is_embedded):
    (tmp_path / "mesos-master").symlink_to(program)
    (tmp_path / "master.service").write_text(f"[Service]\nExecStart={tunnel}{tmp_path}/mesos-master\n")
    monkeypatch.setattr(mesos_senders.look, "UNITS", str(tmp_path))
    assert mesos_senders.is_embedded("master.service") == is_embedded
