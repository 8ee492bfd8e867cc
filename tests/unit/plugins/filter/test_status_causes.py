# SPDX-License-Identifier: GPL-3.0-or-later
"""The first lines of the status in an outage: one cause for each machine, and its command."""

from __future__ import annotations

import copy
import shlex
import sys

import pytest
from ansible import context
from ansible_collections.aurora.cluster.plugins.module_utils._look.last_error import select_error
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import telling
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import (
    answers,
    backup,
    causes,
    failures,
    remedies,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.status import cluster_status
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import Loss
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import compare_machines
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import write_command
from members import GROUP, MACHINE, UNITS, fresh, member

DAEMONS = ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler")
GROUPS = dict.fromkeys(("aurora_cluster", *DAEMONS), GROUP)
SITE = "ansible-playbook aurora.cluster.site"
WRITTEN = {"votes": True, "written": True, "position": 9}


def put(cluster, host, component, mode="none", **changes):
    seen = member(component, mode, units=[UNITS[component]], **changes)
    cluster[host]["ansible_facts"][f"aurora_cluster_{component}"] = seen


@pytest.fixture
def cluster(monkeypatch):
    """Three healthy machines, of which b leads everything."""
    monkeypatch.setattr(context, "CLIARGS", {})
    hostvars = {}
    for host in GROUP:
        hostvars[host] = {
            "ansible_facts": {},
            "_common_machine": {"asked": 1, "unit_states": {"stdout_lines": ["active"] * 5}},
            answers.STATE: {"members": {}, "agents": [], "tasks": [], "problems": []},
            answers.OUTAGE: {"errors": {}, "connections": {peer: {"zookeeper": ""} for peer in GROUP}},
        }
        for component in DAEMONS:
            put(hostvars, host, component, "leader" if host == "b" else "follower")
    return hostvars


def diagnose(cluster):
    status = cluster_status(GROUPS, cluster, [])
    return status["problems"], [step.partition("Run: ")[2] for step in status["advice"]]


def test_a_healthy_cluster_is_not_examined(cluster):
    assert diagnose(cluster) == ([], [])
    assert answers.list_hosts_to_examine(cluster, GROUPS) == []


def test_servers_with_different_data_are_named_also_beside_another_fault(cluster):
    diverged = "the ZooKeeper servers have different data: a has 4 znodes, b has 9 znodes"
    cluster["a"][answers.STATE].update(problems=[diverged], divergence=diverged)
    status = cluster_status(GROUPS, cluster, [])
    assert (status["problems"], status["advice"]) == ([diverged], [remedies.COMPARE_SERVERS])
    assert backup.list_damaged_sources({"zookeeper": "b"}, cluster)[0].startswith(diverged)
    put(cluster, "c", "mesos_master", "down", unit_active=False)
    assert diagnose(cluster) == (["c: mesos-master is stopped", diverged], ["", SITE])


def silence(cluster, hosts):
    for host in hosts:
        cluster[host] = {"ansible_facts": {}, "_common_machine": {"exceeded": 300}}
    return [f"{host}: does not answer within 300 s, so its state is unknown" for host in hosts]


@pytest.mark.parametrize("hosts", ["c", "bc", "abc"])
def test_a_silent_machine_is_no_proof_of_anything(cluster, hosts):
    lines = silence(cluster, hosts)
    status = cluster_status(GROUPS, cluster, ["/backups/example-20260101T000000Z"])
    assert (status["headline"].endswith("checked only in part"), status["problems"]) == (True, lines)
    assert (diagnose(cluster)[1], status["machines"]["c"]["state"]) == ([""], "does not answer")
    assert ("no machine could ask" in dict(status["facts"])["Tasks"]) == (hosts == "abc")


def test_members_that_wait_for_silent_machines_are_not_restarted(cluster):
    lines = silence(cluster, "bc")
    for component in DAEMONS:
        put(cluster, "a", component)
    cluster["a"][answers.STATE]["problems"] = ["zookeeper has no leader"]
    assert diagnose(cluster) == (lines, [""])
    assert cluster_status(GROUPS, cluster, [])["headline"].endswith("is unhealthy")


def test_a_fault_beside_a_silent_machine_is_named_and_only_the_others_are_examined(cluster):
    cluster["c"]["_common_machine"] = {"exceeded": 300}  # after its look
    put(cluster, "a", "mesos_slave", "down", unit_active=False)
    status = cluster_status(GROUPS, cluster, [])
    assert (status["headline"].endswith("is unhealthy"), status["problems"][1]) == (True, "a: mesos-agent is stopped")
    assert answers.list_hosts_to_examine(cluster, GROUPS) == ["a", "b"]


def test_only_the_machine_that_is_cut_off_is_blamed(cluster):
    for component in DAEMONS:
        put(cluster, "a", component)
    for host, peer in ("ab", "ac", "ba", "ca"):
        cluster[host][answers.OUTAGE]["connections"][peer]["zookeeper"] = f"{peer}:2181: timed out"
    assert diagnose(cluster) == (["a: cut off from b, c (from a to b:2181: timed out)"], [""])
    assert answers.choose_asker(cluster, GROUPS, GROUP) == "b"
    assert answers.list_hosts_to_examine(cluster, GROUPS) == GROUP


@pytest.mark.parametrize("closed", ["abc", "bc", "ac", "c"])
def test_each_machine_with_a_closed_port_is_named_and_no_other(cluster, closed):
    for host in GROUP:
        put(cluster, host, "aurora_scheduler")
        for peer in GROUP:
            error = f"{peer}:8083: timed out" if peer in closed and peer != host else ""
            cluster[host][answers.OUTAGE]["connections"][peer]["aurora_scheduler"] = error
    [step] = cluster_status(GROUPS, cluster, [])["advice"]
    assert f"the hosts file of {', '.join(closed)}. Restart nothing" in step


def test_a_machine_is_not_blamed_because_its_only_caller_is_cut_off():
    connections = {"a": {"a": {"zookeeper": ""}, "b": {"mesos_master": "timed out"}}, "b": {"b": {"mesos_master": ""}}}
    connections["c"] = {"a": {"zookeeper": "timed out"}}
    assert [fault.host for fault in causes.find_cuts(connections, {})] == ["a"]


def test_an_empty_machine_without_the_names_of_its_peers_is_not_cut_off(cluster):
    cluster["a"]["ansible_facts"] = {f"aurora_cluster_{name}": fresh(name, units=[]) for name in DAEMONS}
    for peer in "bc":
        cluster["a"][answers.OUTAGE]["connections"][peer]["zookeeper"] = f"{peer}:2181: Name or service not known"
    [problem], commands = diagnose(cluster)
    assert (problem.startswith("a: zookeeper is not installed"), commands) == (True, [SITE])


def test_another_playbook_that_stops_names_the_cause(cluster):
    assert failures.describe_faults(cluster, GROUPS) == failures.describe_obstacles(cluster, GROUPS, "a") == ""
    put(cluster, "c", "mesos_master", "down", unit_active=False, history={"votes": False, "damaged": "/CURRENT"})
    assert "\n- c: mesos-master cannot read its state (/CURRENT)\n" in failures.describe_faults(cluster, GROUPS)
    errors = {"b": {"zookeeper": "b:2181: timed out"}, "c": {"zookeeper": "c:2181: Connection refused"}}
    cluster["a"][answers.OUTAGE].update(connections=errors, unreached=["b"])
    assert failures.describe_obstacles(cluster, GROUPS, "a").startswith(
        "a cannot reach b:2181: timed out. This run found in mesos_master that c cannot read its state (/CURRENT)."
    )


def test_what_follows_from_a_lost_quorum_is_left_out(cluster):
    for host in GROUP:
        for component in DAEMONS:
            put(cluster, host, component)
        for peer in "ab":
            cluster[host][answers.OUTAGE]["connections"][peer]["zookeeper"] = "Connection refused"
    put(cluster, "a", "zookeeper", unit_active=False)
    put(cluster, "b", "zookeeper", "silent", unit_hangs="does not answer")
    assert diagnose(cluster) == (["a: zookeeper is stopped", "b: zookeeper does not answer"], [SITE])


@pytest.mark.parametrize(
    ("hosts", "command"),
    [
        ("c", "restart -e restart_components=mesos_master -e restart_reinit=c"),
        ("ac", "restore -e restore_from=b"),
    ],
)
def test_damaged_members_are_quoted_and_get_one_command(cluster, hosts, command):
    put(cluster, "b", "mesos_master", "leader" if hosts == "c" else "none", history=WRITTEN)
    for host in hosts:
        put(cluster, host, "mesos_master", "down", unit_just_restarted=True, history=WRITTEN)
        cluster[host][answers.OUTAGE]["errors"]["mesos-master.service"] = select_error("Corruption: bad", 1)
    assert diagnose(cluster) == (
        [f"{host}: mesos-master cannot read its state (/data). Its last error: Corruption: bad" for host in hosts],
        [f"ansible-playbook aurora.cluster.{command}"],
    )


def test_the_survivor_is_the_newest_member_and_not_the_first(cluster):
    groups = {"aurora_cluster": list("abcde"), "mesos_master": list("abcde")}
    for host, position in zip("abcde", (9, 9, 9, 8, 9), strict=True):
        cluster[host] = {**copy.deepcopy(cluster["a"]), answers.OUTAGE: {"errors": {}}}
        put(cluster, host, "mesos_master", history={**WRITTEN, "position": position})
    for host in "abc":
        cluster[host][answers.OUTAGE]["errors"]["mesos-master.service"] = select_error("Corruption: bad", 1)
    assert cluster_status(groups, cluster, [])["advice"][-1].endswith("-e restore_from=e")


def test_an_expired_certificate_is_a_cause_while_old_connections_work(cluster):
    expired = {"unit_expired": ["/x.pem"], "unit_differs": {"/x.pem": "content"}, "certificates": {"/x.pem": 10**9}}
    put(cluster, "a", "zookeeper", "follower", **expired)
    assert diagnose(cluster) == (["a: the certificate expired on 2001-09-09"], [SITE])


def test_a_missing_acl_is_a_cause(cluster):
    cluster["a"]["_common_acls"] = {"closed": ["/aurora"]}
    [problem], commands = diagnose(cluster)
    assert ("unfinished" in problem, commands) == (True, [SITE])


def test_a_full_disk_that_keeps_ansible_out_is_named(cluster):
    problem = {"reason": "mkdir: '/root/.ansible': No space left on device"}
    cluster["a"]["_common_machine"] = {"connection_failed": True, "problem": problem}
    assert diagnose(cluster)[0][0].startswith("a: a disk is full")


def test_a_machine_without_a_temporary_directory_is_not_unreachable(cluster):
    said = "No usable temporary directory found in ['/tmp', '/var/tmp', '/usr/tmp', '/root']"
    reason = f'  File "/usr/lib/python3.11/tempfile.py", line 362\nFileNotFoundError: [Errno 2] {said}'
    cluster["a"]["_common_machine"] = {"problem": {"reason": reason}}
    assert diagnose(cluster)[0][0] == f"a: a disk is full or read-only: {said}"


def test_the_units_are_still_known_after_a_later_preflight(cluster):
    cluster["a"]["_common_machine"] = {"asked": 2}
    cluster["a"]["ansible_facts"]["aurora_cluster_zookeeper"]["daemons"]["zookeeper.service"]["active"] = False
    found = answers.find_unit_states(cluster["a"], ["zookeeper", "mesos-master"])
    assert found == {"stdout_lines": ["inactive", "active"]}
    assert answers.find_unit_states({}, ["zookeeper"]) is None


def test_a_command_repeats_the_inventory_but_no_password(monkeypatch):
    given = {"inventory": ("my hosts",), "extra_vars": ("@more.yml", "password=x"), "ask_vault_pass": True}
    monkeypatch.setattr(context, "CLIARGS", given)
    words = shlex.split(write_command("site").splitlines()[-1])
    assert words[2:] == ["-i", "my hosts", "-e", "@more.yml", "--ask-vault-pass", "aurora.cluster.site"]


@pytest.mark.parametrize(
    ("journal", "line", "unreadable"),
    [
        ("java.io.EOFException\n" + "INFO Processing srvr command from /a\n" * 99, "java.io.EOFException", False),
        ("Corruption: old\nStarted a.service - A.\nINFO fine", "", False),
        (
            "Started A.\nERROR Unable to load database on disk\njava.io.IOException: CRC check failed\nERROR Exiting",
            "java.io.IOException: CRC check failed",
            True,
        ),
        (
            "ERROR Unable to load database on disk\njava.io.IOException: Unreasonable length = 3000088",
            "java.io.IOException: Unreasonable length = 3000088",
            False,
        ),
        ("ERROR Unable to load database on disk\nlog.1 (Permission denied)", "log.1 (Permission denied)", False),
    ],
    ids=["polls", "mended", "damaged", "a low limit", "no right"],
)
def test_the_last_error_is_the_daemons_own_since_its_start(journal, line, unreadable):
    assert select_error(telling(journal, 25), 1) == {"line": line, "unreadable": unreadable}


def test_without_a_survivor_only_the_lost_ensemble_returns_to_the_backup():
    losses = {"zookeeper": Loss(GROUP, {}, [], True), "aurora_scheduler": Loss(["a", "b"], {}, ["c"], True)}
    [step] = remedies.advise_restore(losses, "/backups/last")
    assert str(step).endswith("-e restore_from=/backups/last -e restore_components=zookeeper")


def test_a_leader_that_serves_with_a_damaged_file_is_named_and_not_backed_up(cluster):
    assert backup.list_damaged_sources({"zookeeper": "b"}, cluster) == []
    put(cluster, "b", "zookeeper", "leader", history={"votes": True, "damaged": "/log.1"})
    verdict, warning = cluster_status(GROUPS, cluster, [])["text"][:2]
    assert (verdict, warning.split()[-1]) == ("example is healthy", "restart_reinit=b")
    assert "/log.1" in backup.list_damaged_sources({"zookeeper": "b"}, cluster)[0]


@pytest.mark.parametrize(("mode", "ports"), [("follower", None), ("silent", None), ("none", [3888, 2888])])
def test_the_ports_between_servers_are_tried_if_a_server_finds_no_leader(cluster, mode, ports):
    put(cluster, "c", "zookeeper", mode)
    servers = answers.list_members_to_reach(cluster, GROUPS, "a", GROUP)["zookeeper"]
    assert [server.get("peer_ports") for server in servers] == [ports] * 3


def test_a_server_with_an_epoch_above_its_leaders_joins_again(cluster):
    put(cluster, "c", "zookeeper")
    error = select_error("java.io.IOException: Leaders epoch, 6 is less than accepted epoch, 9", 1)
    cluster["c"][answers.OUTAGE]["errors"]["zookeeper.service"] = error
    assert [command.split()[-1] for command in diagnose(cluster)[1]] == ["restart_reinit=c"]


def test_that_error_is_no_proof_of_lost_state_while_no_quorum_serves(cluster):
    error = select_error("java.io.IOException: Leaders epoch, 6 is less than accepted epoch, 9", 1)
    for host in GROUP:
        put(cluster, host, "zookeeper")
        cluster[host][answers.OUTAGE]["errors"]["zookeeper.service"] = {} if host == "a" else error
    assert [command.split()[-1] for command in diagnose(cluster)[1]] == ["restart_components=zookeeper"]


def test_an_agent_that_is_marked_as_gone_gets_the_step_to_a_new_id(cluster):
    journal = (
        "W0105 03:44:14.229045  1898 slave.cpp:1 an unrelated warning\n"
        "I0105 03:44:14.963675  1898 slave.cpp:1039] Agent asked to shut down by master@192.0.2.2:5050 because 'Agent has been marked gone'\n"
        "I0105 03:44:14.963699  1898 slave.cpp:1002] Agent terminating\n"
    )
    cluster["c"][answers.OUTAGE]["errors"]["mesos-agent.service"] = select_error(journal, 1)
    put(cluster, "c", "mesos_slave", member="S1", **FAILING)
    cluster["c"]["ansible_facts"]["aurora_cluster_mesos_slave"]["settings"]["work_dir"] = "/srv/agent"
    status = cluster_status(GROUPS, cluster, [])
    assert status["problems"] == ["c: mesos-agent cannot register, because the master has marked its id as gone"]
    [step] = status["advice"]
    assert step.endswith("On c, run: rm /srv/agent/meta/slaves/latest")
    put(cluster, "c", "mesos_slave", "follower", member="S2")  # the line is still in the journal
    assert diagnose(cluster) == ([], [])


EXECUTOR, WORK_DIR = "/usr/share/aurora/bin/thermos_executor.pex", "/var/lib/mesos/agent"
DISK = {"path": WORK_DIR, "found": "/var", "free_mb": 5000, "size_mb": 9000, "files_left": 9, "read_only": False}
NGINX = {"port": 5050, "address": "0.0.0.0", "pid": 812, "command": "nginx", "unit": "nginx.service"}
FAILING = {"unit_active": False, "unit_words": "ActiveState=activating"}


def inspect(cluster, host, **changes):
    """Add what preflight asks a machine."""
    cluster[host]["_common_machine"].update(MACHINE, **changes)


def test_an_agent_that_cannot_start_the_executor_is_unhealthy_although_it_serves(cluster):
    inspect(cluster, "a", directories=[{**DISK, "noexec": True}])
    assert diagnose(cluster) == ([], [])  # the agent still works in another directory
    put(cluster, "a", "mesos_slave", "follower", directories=[WORK_DIR])
    [problem], commands = diagnose(cluster)
    assert (problem.startswith("a: mesos_slave_work_dir"), "noexec" in problem, commands) == (True, True, [""])
    inspect(cluster, "c", missing_executor=EXECUTOR)
    assert "Put the executor on c" in cluster_status(GROUPS, cluster, [])["advice"][0]
    put(cluster, "c", "mesos_slave", "follower", missing_programs=[EXECUTOR])
    assert diagnose(cluster) == ([problem, f"c: the executor {EXECUTOR} is missing, so no task can start"], ["", SITE])


@pytest.mark.parametrize(("deployed", "missing", "count"), [(EXECUTOR, [], 1), ("/old/executor", [EXECUTOR], 0)])
def test_only_the_deployed_executor_counts_while_changes_are_pending(cluster, deployed, missing, count):
    settings = {"native_log_file_path": "/db", "thermos_executor_path": deployed}
    for host in GROUP:
        mode = "leader" if host == "b" else "follower"
        put(cluster, host, "aurora_scheduler", mode, settings=settings, unit_differs={"/etc/flags": "content"})
    put(cluster, "c", "mesos_slave", "follower", missing_programs=missing)
    inspect(cluster, "c", missing_executor=EXECUTOR)
    assert len(diagnose(cluster)[0]) == count


def test_the_log_of_a_leader_with_an_inactive_framework_is_read(cluster):
    schedulers = {host: {"mode": "leader" if host == "b" else "follower", "healthy": True} for host in GROUP}
    for host in GROUP:
        cluster[host][answers.STATE].update(framework="inactive", members={"aurora_scheduler": schedulers})
    assert [answers.list_units_to_examine(cluster, host) for host in GROUP] == [[], [UNITS["aurora_scheduler"]], []]


def test_other_findings_on_a_serving_machine_are_notes(cluster):
    inspect(cluster, "a", listening=[NGINX], silent_proxies={"proxy:3128": "refused"}, clock_offset=90)
    inspect(cluster, "b")
    cluster["b"]["mesos_slave_resources"] = 7
    inspect(cluster, "c", unchecked="bad proxy")
    status = cluster_status(GROUPS, cluster, [])
    notes = " ".join(text for name, text in status["facts"] if name == "Note")
    assert (status["problems"], status["advice"], "Plan" in dict(status["facts"])) == ([], [], False)
    assert all(word in notes for word in ("nginx", "proxy:3128", "90 s ahead", "bad proxy"))


def test_the_checks_evaluate_no_variable_that_they_do_not_need(cluster):
    class Variables(dict):
        def __getitem__(self, name):
            read.append(name)
            return super().__getitem__(name)

    read = []
    inspect(cluster, "a")
    cluster["a"] = Variables(cluster["a"], aurora_cluster_job_roles={}, mesos_master_port=5050)
    assert compare_machines(cluster, GROUPS, {"rows": [], "hosts_files": []}, "").notes == []
    assert ("mesos_master_port" in read, "aurora_cluster_job_roles" in read) == (True, False)


def test_each_of_several_faults_keeps_its_cause_and_its_step(cluster):
    inspect(cluster, "a", listening=[NGINX])
    put(cluster, "a", "mesos_master", **FAILING)
    put(cluster, "a", "mesos_slave", unit_differs={"/etc/agent": "content"}, **FAILING)
    put(cluster, "b", "mesos_slave", unit_active=False)
    put(cluster, "c", "zookeeper", clashes=["Run `chown`."], **FAILING)
    status = cluster_status(GROUPS, cluster, [])
    named = dict(problem.split(": ", 1) for problem in status["problems"])
    assert "in use by nginx" in named["a"]
    assert "differs from the inventory in /etc/agent" in named["a"]
    assert named["c"] == "zookeeper keeps failing: Run `chown`."
    steps = ("stop that process", "`chown`", "systemctl start mesos-agent on b.", SITE)
    assert [words in step for words, step in zip(steps, status["advice"], strict=True)] == [True] * 4


@pytest.mark.parametrize(("result", "words"), [("exit-code", "keeps failing"), ("success", "is stopped")])
def test_a_unit_that_is_just_ending_has_crashed_or_was_stopped(cluster, result, words):
    put(cluster, "c", "aurora_scheduler", unit_active=False, unit_words=f"Result={result} ActiveState=deactivating")
    assert diagnose(cluster)[0] == [f"c: aurora-scheduler {words}"]


def test_an_unknown_cause_is_called_unknown(cluster):
    put(cluster, "c", "mesos_slave", **FAILING)
    cluster["c"][answers.OUTAGE]["errors"]["mesos-agent.service"] = {"last_lines": ["why", "exit"], "restarts": 7}
    text = "\n".join(cluster_status(GROUPS, cluster, [])["text"])
    assert "The cause for mesos-agent on c is unknown. Restarts by systemd: 7." in text
    assert "\n  why\n  exit\n" in text


def test_a_daemon_on_loopback_needs_site_and_is_no_fault_of_the_network(cluster):
    put(cluster, "a", "zookeeper", unit_loopback="listens only on 127.0.1.1")
    for host in "bc":
        cluster[host][answers.OUTAGE]["connections"]["a"]["zookeeper"] = "a:2181: Connection refused"
    assert diagnose(cluster) == (["a: zookeeper listens only on 127.0.1.1"], [SITE])


@pytest.mark.parametrize("do_schedulers_exit", [False, True])
def test_a_removed_framework_needs_a_restart_of_the_leading_master(cluster, do_schedulers_exit):
    cluster["a"][answers.STATE]["framework"] = "removed"
    for host in GROUP if do_schedulers_exit else []:
        put(cluster, host, "aurora_scheduler", **FAILING)
    components = "mesos_master" if do_schedulers_exit else "mesos_master,aurora_scheduler"
    assert diagnose(cluster) == (
        ["b: the leading master has removed Aurora's framework and ended its tasks"],
        [f"ansible-playbook aurora.cluster.restart --limit b -e restart_components={components}"],
    )


def test_warnings_follow_the_verdict_and_do_not_change_it(cluster, monkeypatch):
    module = sys.modules[cluster_status.__module__]
    monkeypatch.setattr(module, "describe_routes", lambda *_: {"shop": {"instances": []}})
    monkeypatch.setattr(module.status_tables, "tabulate_routes", lambda _: [])
    cluster["a"][answers.STATE].update(framework="unknown", failed_launches=["Warning: launches"])
    status = cluster_status(GROUPS, cluster, [])
    verdict, route, launches = status["text"][:3]
    assert (verdict, route.split()[-1], launches) == ("example is healthy", "shop", "Warning: launches")
    assert dict(status["facts"])["Framework"].startswith("unknown")


def fail_tls(cluster, servers):
    for host in GROUP:
        faults = {server: f"{server}:2191: no answer" for server in servers}
        cluster[host]["_common_machine"]["zookeeper_tls"] = {"faults": faults}


def test_a_closed_tls_port_of_zookeeper_is_the_cause_for_masters_without_a_leader(cluster):
    fail_tls(cluster, "abc")
    for host in GROUP:
        put(cluster, host, "mesos_master")
        put(cluster, host, "aurora_scheduler")
    status = cluster_status(GROUPS, cluster, [])
    said = "{0}: ZooKeeper answers, but its TLS port fails for a, b, c ({0}:2191: no answer)"
    assert status["problems"] == [said.format(host) for host in GROUP]
    assert [step.partition(" of ")[0] for step in status["advice"]] == [
        "Open ZooKeeper's TLS port (zookeeper_tls_port)"
    ]


def test_a_stopped_front_of_zookeeper_is_named_once(cluster):
    fail_tls(cluster, "a")
    seen = cluster["a"]["ansible_facts"]["aurora_cluster_zookeeper"]
    seen["daemons"]["zookeeper-tls.service"] = {**seen["daemons"]["zookeeper.service"], "active": False}
    seen["units"].append("zookeeper-tls.service")
    assert diagnose(cluster) == (["a: zookeeper-tls is stopped"], [SITE])


def test_a_cluster_from_before_zookeepers_front_is_healthy(cluster):
    seen = cluster["a"]["ansible_facts"]["aurora_cluster_zookeeper"]
    seen["daemons"]["zookeeper-tls.service"] = {**seen["daemons"]["zookeeper.service"], "active": False}
    assert diagnose(cluster) == ([], [])
