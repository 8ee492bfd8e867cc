# SPDX-License-Identifier: GPL-3.0-or-later
"""Three secured ZooKeeper servers keep their quorum while they change, one after another, to start-secured.sh and to later releases.

ZOOKEEPER_CLASSPATHS names the releases in place of Debian's, oldest first: "3.9.3/lib/* 3.9.4/lib/*". The first must be older than 3.9.4.
"""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from jinja2 import Template
from zookeeper_ensemble import ROLE, SERVERS, Ensemble


def render(name: str, variable: str) -> dict[str, str]:
    """Return a role's variable as a cluster with tls has it."""
    value = yaml.safe_load((ROLE / name).read_text())[variable]
    levels = {"_common_presented_level": "tls", "_common_required": "tls"}
    return {key: Template(str(text)).render(levels) for key, text in value.items()}


def list_classpaths() -> list[str]:
    debian = Template(yaml.safe_load((ROLE / "defaults/main.yml").read_text())["zookeeper_classpath"]).render()
    return os.environ.get("ZOOKEEPER_CLASSPATHS", debian).split()


@pytest.fixture
def ensemble(tmp_path: Path) -> Iterator[Ensemble]:
    """Each server listens on its own address, but sends from 127.0.0.1. Only 3.8 has always needed that in the certificate."""
    started, store = Ensemble(tmp_path), Secrets(str(tmp_path / "secrets"))
    ask = ["java", "-cp", list_classpaths()[0], "org.apache.zookeeper.version.VersionInfoMain"]
    sender = ["127.0.0.1"] if "version 3.8." in subprocess.check_output(ask, text=True) else []
    login = Template((ROLE / "templates/jaas.conf.j2").read_text()).render(_common_secrets={"zookeeper_servers": "a"})
    (tmp_path / "jaas.conf").write_text(login)
    for server in SERVERS:
        certificate, key = store.certificate(f"zk{server}", [f"127.0.0.1{server}", *sender])
        (own := tmp_path / f"{server}.pem").write_text(key + certificate)
        settings = render("vars/main.yml", "__zookeeper_sasl") | render("vars/main.yml", "__zookeeper_tls")
        settings |= {"ssl.quorum.keyStore.location": str(own), "ssl.quorum.trustStore.location": store.path("ca.crt")}
        file = tmp_path / f"{server}.cfg"
        text = re.sub(r"server\.(\d)=127\.0\.0\.1", r"\g<0>\1", file.read_text())
        file.write_text(text + "".join(f"{name}={value}\n" for name, value in settings.items()))
    yield started
    for server in list(started.processes):
        started.kill(server)


def test_each_restarted_server_joins_the_others(ensemble: Ensemble, tmp_path: Path) -> None:
    login, classpaths = f"-Djava.security.auth.login.config={tmp_path}/jaas.conf", list_classpaths()
    for server in SERVERS:
        ensemble.start(server, login, classpath=classpaths[0])
    for server in SERVERS:
        ensemble.wait_for(server, "")
    for turn, classpath in enumerate(classpaths):
        starter = ["sh", ROLE / "files/start-secured.sh", classpath, "java"]
        for server in SERVERS:
            ensemble.kill(server)
            ensemble.create(server % len(SERVERS) + 1, node := f"/{turn}-{server}")
            ensemble.start(server, login, program=starter, classpath=classpath)
            ensemble.wait_for(server, "follower")
            assert node[1:] in ensemble.list_nodes(server)
