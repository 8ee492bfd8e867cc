# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventories of docs/partial-clusters.md, each deployed from a bundle beside what the one before it left."""

from __future__ import annotations

import re

import pytest
from scenario import ROOT, Run

EXAMPLES = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/partial-clusters.md").read_text(), re.DOTALL)


@pytest.fixture
def play(machines, user):
    """Run playbooks of the installed collection with one of the page's inventories, which gets the machines' own addresses."""

    def run(number: int, *playbooks: str, status: int = 0) -> Run:
        text = EXAMPLES[number]
        for example, name in (("192.0.2.11", "node1"), ("192.0.2.12", "node2")):
            text = text.replace(example, machines.addresses[name])
        (user.project / "part.yml").write_text(text)
        names = [f"aurora.cluster.{playbook}" for playbook in playbooks]
        options = ["-i", "part.yml", "-i", "reach.yml", "-e", "aurora_cluster_security=none"]  # one level for all parts
        return Run.read(status, user.run("ansible-playbook", *options, *names, status=status))

    return run


@pytest.fixture
def deploy(play):
    def run(number: int) -> None:
        play(number, "site")
        assert play(number, "site", "status").changes == {}

    return run


def agents(machines) -> list[str]:
    return sorted(agent["hostname"] for agent in machines.get("node2", 5050, "/slaves")["slaves"] if agent["active"])


def test_a_bundle_with_a_file_too_few_or_changed_is_refused(machines, user, play):
    lost, changed = (next((user.home / "packages").glob(f"{name}_*.deb")) for name in ("mesos", "python3-apt"))
    kept = {path: path.read_bytes() for path in (lost, changed)}
    lost.unlink()
    changed.write_bytes(kept[changed][:-1])
    refused = play(0, "site", status=2)
    assert f"does not match its SHA256SUMS file ({lost.name} missing, {changed.name} changed)" in refused.words
    assert refused.changes == {}
    for path, content in kept.items():
        path.write_bytes(content)
    # Nothing has been copied to the machine, and the plan is that of a new one.
    assert not machines.machine("node1").file("/var/lib/aurora-cluster").exists
    assert re.search(r"zookeeper +node1 +new", play(0, "plan").words)


def test_zookeeper_alone(machines, deploy):
    deploy(0)
    asked = f"bash -c 'exec 3<>/dev/tcp/{machines.addresses['node1']}/2181; printf srvr >&3; cat <&3'"
    assert "Mode: standalone" in machines.machine("node1").check_output(asked)


def test_mesos_on_a_zookeeper_of_others(machines, deploy):
    deploy(1)
    assert agents(machines) == ["node2"]
    assert not machines.machine("node2").exists("thermos_executor")


def test_an_agent_joins_a_cluster_of_others(machines, deploy):
    deploy(2)
    assert agents(machines) == ["node1", "node2"]
