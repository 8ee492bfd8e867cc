# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may add resources to a real agent."""

import http.client
import json

import pytest
from conftest import ADDRESS, Cluster, Daemon, daemon, free_port, wait_for

PATHS = ("/api/v1/resource_provider", "/slave(1)/api/v1/resource_provider", "/slave(1)/api/v1/resource_provider/more")


def post(port, path):
    connection = http.client.HTTPConnection(ADDRESS, port, timeout=50)
    try:
        connection.request("POST", path, b"{}", {"Content-Type": "application/json"})
        return connection.getresponse().status
    finally:
        connection.close()


@pytest.mark.parametrize(("is_configured", "statuses"), [(False, {401}), (True, {400, 503})])
def test_resource_providers_need_a_login_unless_the_user_has_some(root, tmp_path, is_configured, statuses):
    """Without the login, the agent rejects the empty call, or says that it has no providers yet."""
    cluster, port = Cluster(root, tmp_path), free_port()
    (tmp_path / "logins").write_text(json.dumps({"credentials": [{"principal": "operator", "secret": "test"}]}))
    (tmp_path / "providers").mkdir()
    command = [
        daemon(root, "mesos-agent"),
        *(f"--ip={ADDRESS}", f"--port={port}", f"--hostname={ADDRESS}", f"--master={cluster.masters}"),
        *(f"--work_dir={tmp_path}/agent", f"--runtime_dir={tmp_path}/run", f"--launcher_dir={root}/usr/libexec/mesos"),
        *("--launcher=posix", "--isolation=posix/cpu,posix/mem", "--systemd_enable_support=false"),
        *("--authenticate_http_readwrite", f"--http_credentials={tmp_path}/logins"),
        "--registration_backoff_factor=10ms",
        *([f"--resource_provider_config_dir={tmp_path}/providers"] if is_configured else []),
    ]
    try:
        cluster.start_master()
        cluster.agent = Daemon("agent", command, tmp_path)
        cluster.agent.wait_for_mesos()
        wait_for("the agent", lambda: cluster.get("/metrics/snapshot", f"{ADDRESS}:{port}").get("slave/registered"))
        assert {post(port, path) for path in PATHS} <= statuses
    finally:
        cluster.stop()
