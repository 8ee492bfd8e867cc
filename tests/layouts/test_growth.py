# SPDX-License-Identifier: GPL-3.0-or-later
"""The work for one machine does not grow with the number of machines. The tests count reads and calls, and need no clock."""

from __future__ import annotations

import re
import shutil
from collections import Counter

import pytest
import variable_reads
from layouts.cluster import crashes
from layouts.full_cluster import MORE_ROUTES, FullCluster
from layouts.runs import RUNS

pytestmark = pytest.mark.xdist_group("growth")
FEW, MORE = ["agent1", "agent2"], ["agent1", "agent2", "agent3"]
WATCHED = "agent2"  # not the first agent, whose settings stand for the group
RULES = "/etc/aurora-cluster/firewall.nft"
HAPROXY = "/etc/cluster-balancer/haproxy.cfg"
HELP = (
    "With one more agent, these tasks read another agent's variables more often. Use run_once, or _inventory/shared.py."
)


@pytest.fixture
def full(empty_network):
    cluster = FullCluster(MORE)
    yield cluster
    cluster.remove()


def count_reads(cluster, playbook, *options):
    """Return the finished run, and the reads of the watched agent's variables by task."""
    notes = cluster.home / "reads"
    notes.write_text("")
    environment = {variable_reads.VARIABLE: str(notes)}
    done = cluster.machines.play(cluster.inventory, f"aurora.cluster.{playbook}", *options, **environment)
    return done, variable_reads.count_reads(notes, WATCHED)


def play(cluster, playbook, *options):
    done, reads = count_reads(cluster, playbook, *options)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    assert reads
    return done.stdout, reads


def declare_counted_role(cluster):
    """Return the settings with a role whose secret adds a line to a file for each evaluation, and that file."""
    notes = cluster.home / "evaluations"
    notes.write_text("")
    secrets = {"database": f"{{{{ lookup('pipe', 'echo >>{notes}; echo hush') }}}}"}
    return {"aurora_cluster_job_roles": {"shop": {"uid": 2001, "logins": ["ann"], "secrets": secrets}}}, notes


def list_tasks(said, host):
    """Return the tasks that a host did not skip."""
    tasks = re.findall(r"^TASK \[(.*?)\] \*+\n(.*?)(?=^TASK|^PLAY)", said, re.MULTILINE | re.DOTALL)
    return [title for title, results in tasks if re.search(rf"^(ok|changed): \[{host}\]", results, re.MULTILINE)]


@pytest.mark.beyond_core
def test_playbooks_on_empty_machines(full):
    """Two deployments take too long for CI, so `site` runs the agents' plays in check mode. It begins with the plays of `plan`."""
    counts, evaluations = [], []
    for agents in (FEW, MORE):
        shutil.rmtree(full.home / ".secrets", ignore_errors=True)  # so that both runs take the same tasks
        settings, notes = declare_counted_role(full)
        full.write_inventory(agents, **settings)
        done, reads = count_reads(full, "balancer_absent", "aurora.cluster.status")
        assert "TASK [Combine the results]" in done.stdout, done.stdout[-3000:]
        said, reads_of_site = play(full, "site", "--check", "--tags", "mesos_slave")
        assert re.search(r"^firewall .* install", said, re.MULTILINE)
        reads_of_audit = count_reads(full, "audit")[1]
        assert reads_of_audit
        counts.append(reads + reads_of_site + reads_of_audit)
        evaluations.append(len(notes.read_text()))
    assert evaluations[0] == evaluations[1] > 0, "a role's secret is evaluated for each agent"
    assert counts[0]
    assert counts[1] - counts[0] == {}, HELP


@pytest.mark.operation
def test_one_more_agent_and_one_more_route(full):
    full.write_inventory(FEW)
    play(full, "site")
    said, few = play(full, "site", "aurora.cluster.status")
    assert "aurora.cluster.firewall :" not in said, "preflight has found the firewalls as wanted"

    # A machine that is down comes before the watched agent.
    full.addresses["down"] = "192.0.2.99"
    full.write_inventory(["down", *MORE])
    said = play(full, "site", "--limit", "agent3", "--skip-tags", "verify")[0]
    assert re.findall(r"^- (\w+): .*Connection refused", said.partition("not know or admit agent3")[2], re.M) == [
        "down"
    ]
    for machine in ("core", *FEW):
        assert "192.0.2.4\tagent3" in full.run_command(machine, "cat /etc/hosts")
        assert "ip saddr 192.0.2.4 accept" in full.run_command(machine, f"cat {RULES}")

    full.write_inventory(MORE, cluster_balancer_routes=MORE_ROUTES)
    said = play(full, "site")[0]
    for agent in MORE:
        assert "shop/prod/web" in full.run_command(agent, "cat /etc/aurora-cluster/aurora-executor-routes.json")
    of_agents = said.partition("PLAY [Write the agents' routes")[2].partition("PLAY [Check the running cluster")[0]
    assert list_tasks(of_agents, WATCHED) == ["Write the files that need no restart"]

    said, more = play(full, "site", "aurora.cluster.status")
    assert re.findall(r"changed=[1-9]", said) == []
    assert more - few == {}, HELP


@pytest.mark.operation
def test_a_deployment_evaluates_a_secret_as_often_for_more_agents(empty_network):
    evaluations = []
    for agents in (FEW, [*MORE, "agent4"]):
        cluster = FullCluster(agents)
        try:
            settings, notes = declare_counted_role(cluster)
            cluster.write_inventory(agents, **settings)
            play(cluster, "site", "aurora.cluster.site", "aurora.cluster.secrets")
            evaluations.append(len(notes.read_text()))
            assert cluster.run_command(agents[-1], "cat /etc/aurora-cluster/job-roles/secrets/shop/database") == "hush"
        finally:
            cluster.remove()
    assert evaluations[0] == evaluations[1]


@pytest.mark.operation
def test_two_new_agents_one_after_the_other(full):
    """The first run writes the second agent's hosts file too."""
    own = {"hosts_backup": "{{ inventory_hostname in ('core', 'agent1') }}"}
    full.write_inventory([WATCHED], **own)
    play(full, "site")
    full.write_inventory(MORE, **own)
    for agent in ("agent1", "agent3"):
        said = play(full, "site", "--limit", agent, "--skip-tags", "verify")[0]
        assert "not know or admit" not in said
        assert (
            "changed: [agent" in said.partition("TASK [Admit the new machines to the TCP routes]")[2].split("TASK")[0]
        )
        address = full.addresses[agent]
        for machine in ("core", WATCHED):
            assert f"ip saddr {address} accept" in full.run_command(machine, "nft list table inet aurora_cluster")
        assert full.run_command("core", f"grep -c 'acl admitted src {address}$' {HAPROXY}") == "1\n"
    copies = [full.run_command(machine, "find /etc -name 'hosts.*~' | wc -l") for machine in ("core", WATCHED)]
    assert copies == ["2\n", "0\n"], "each hosts file follows its own machine's variables"


@pytest.mark.operation
def test_the_final_check_names_an_agent_that_is_down(full):
    full.addresses["down"] = "192.0.2.99"
    full.write_inventory(["down", WATCHED], aurora_scheduler_health_timeout=1)
    done = count_reads(full, "verify", "--limit", WATCHED)[0]
    assert done.returncode != 0
    assert "- mesos_slave on down: " in done.stdout.partition("The cluster is still unhealthy")[2], done.stdout[-3000:]


@pytest.mark.operation
def test_site_repairs_each_firewall_that_differs(full):
    full.write_inventory(MORE)
    play(full, "site")
    wanted = full.run_command("agent2", f"cat {RULES}")
    full.run_command("agent1", "nft delete table inet aurora_cluster")
    full.run_command("agent2", f"sed -i s/drop/accept/ {RULES}")
    full.run_command("agent3", "systemctl disable --now aurora-cluster-firewall")
    said = play(full, "site")[0]
    assert not [task for task in list_tasks(said, "core") if "firewall" in task]
    for agent in MORE:
        full.run_command(agent, "nft list table inet aurora_cluster && systemctl is-active aurora-cluster-firewall")
        assert full.run_command(agent, f"cat {RULES}") == wanted
    full.run_command("agent1", f"grep -v accept {RULES} >/tmp/flushed && nft --file /tmp/flushed")
    assert "the loaded rules differ" in play(full, "site")[0]
    assert "iif lo accept" in full.run_command("agent1", "nft list table inet aurora_cluster")
    # What preflight saw is out of date when the last playbook runs.
    play(full, "plan", "aurora.cluster.hosts_absent", "aurora.cluster.hosts")
    assert full.run_command("agent2", f"cat {RULES}") == wanted


@pytest.mark.operation
def test_without_hosts_files(full):
    names = "".join(f"{address} {name}\n" for name, address in full.addresses.items()) + "127.0.0.1 localhost\n"
    for machine in full.addresses:
        full.run_command(machine, f"printf '{names}' >/etc/hosts")
    full.write_inventory(FEW, hosts_manage=False)
    play(full, "site")
    few = play(full, "plan")[1]
    full.write_inventory(MORE, hosts_manage=False)
    play(full, "site", "--limit", "agent3")
    assert "ip saddr 192.0.2.4 accept" in full.run_command("core", f"cat {RULES}")
    assert full.run_command("core", "cat /etc/hosts") == names
    assert play(full, "plan")[1] - few == {}, HELP


def count_in_every_playbook(agents, failures):
    """Continue after a failure, because a run takes long."""
    cluster, found = FullCluster(agents), Counter()
    try:
        cluster.write_inventory(agents)
        for playbook, run in RUNS.items():
            newest = max(cluster.home.glob("backups/*"), default="")
            options = f"{run.arguments} {run.secured}".replace("AGENT", "agent1").replace("NEWEST", str(newest))
            done, reads = count_reads(cluster, playbook, *options.split())
            # The pretended scheduler has no port with TLS.
            refusal = "no scheduler accepted the settings" if playbook == "client_settings" else run.refuses
            said = done.stdout + done.stderr
            if crashes(said) or (done.returncode and not (refusal and refusal in " ".join(said.split()))):
                failures.append(f"{playbook} with {len(agents)} agents: {said[-3000:]}")
            found.update({f"{playbook}: {task}": count for task, count in reads.items()})
    finally:
        cluster.remove()
    return found


@pytest.mark.operation
def test_every_playbook(empty_network):
    failures = []
    few, more = count_in_every_playbook(FEW, failures), count_in_every_playbook(MORE, failures)
    assert few
    assert (failures, more - few) == ([], {}), "\n".join([*failures, HELP, *(more - few)])
