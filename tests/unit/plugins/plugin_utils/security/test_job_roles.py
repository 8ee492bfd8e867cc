# SPDX-License-Identifier: GPL-3.0-or-later
"""Job roles from the inventory to an agent's files, the plan, and the scheduler's permissions."""

from __future__ import annotations

import json
import os
import tempfile

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles as on_agent
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.asked import separates_tasks
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.job_roles import LOGINS, ROLES, check_job_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import job_roles

SHOP = {"uid": "2001", "logins": "ann, ann,", "secrets": {"key": b"\xff\n"}, "directories": ["/srv/shop"]}
SECURED = {"aurora_cluster_security": "tls", ROLES: {"shop": SHOP}, LOGINS: {"ann": 'a,"b'}}
GROUPS = {"aurora_scheduler": ["s"], "mesos_slave": ["a"]}


def check(agent=None, **variables):
    hosts = {"s": {**SECURED, **variables}, "a": {**SECURED, **variables, **(agent or {})}}
    problems, warnings = Problems(hosts), Problems(hosts)
    check_job_roles(hosts, GROUPS, load_roles().defaults, problems, warnings)
    return problems.lines(), warnings.lines()


def test_the_reader_completes_a_role():
    roles = read({ROLES: {"shop": SHOP, "blog": {"uid": 2002}}}, ROLES)
    assert roles["shop"] == {
        **SHOP,
        "uid": 2001,
        "files_may_stay": False,
        "logins": ["ann"],
        "secrets": {"key": "\udcff\n"},
    }
    assert roles["blog"] == {"uid": 2002, "logins": [], "secrets": {}, "directories": [], "files_may_stay": False}
    assert (read({}, ROLES), check()) == ({}, ([], []))


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        (ROLES, [{"secrets": "hidden"}], "must be a dictionary"),
        (ROLES, {"shop": [{"secrets": "hidden"}]}, "shop: must be a dictionary with the keys uid"),
        (ROLES, {"shop": None}, "shop: must be a dictionary"),
        (ROLES, {"shop": {}}, "uid is missing"),
        (ROLES, {"shop": {"uid": 0}}, "must be a user id"),
        (ROLES, {"root": {"uid": 1}}, "other than root"),
        (ROLES, {"Shop": {"uid": 1}}, "lowercase"),
        (ROLES, {"shop": {"uid": 1, "secret": {"key": "hidden"}}}, "did you mean secrets"),
        (ROLES, {"shop": {"uid": 1, "secrets": "hidden"}}, "must be a dictionary"),
        (ROLES, {"shop": {"uid": 1, "secrets": {"../key": "hidden"}}}, "a file name"),
        (ROLES, {"shop": {"uid": 1, "secrets": {"key": 4711}}}, "put it in quotes"),
        (ROLES, {"shop": {"uid": 1, "secrets": {"key": ["hidden"]}}}, "must be a string"),
        *(
            (ROLES, {"shop": {"uid": 1, "directories": [path]}}, "absolute path")
            for path in ("/", "srv", "/srv/../etc")
        ),
        (LOGINS, {"operator": "hidden"}, "other than operator"),
        *((LOGINS, {"ann": password}, "single-line password") for password in ("", "hidden\n", 4711, None)),
    ],
)
def test_a_wrong_value_gets_one_error_without_a_secret(name, value, words):
    [problem] = find_problems(name, value, load_roles())
    assert words in problem
    assert "hidden" not in problem
    assert "4711" not in problem


@pytest.mark.parametrize(
    ("variables", "words"),
    [
        ({LOGINS: {"anne": "x"}}, "ann is not in aurora_cluster_logins"),
        ({ROLES: {"shop": SHOP, "blog": {"uid": 2001}}}, "the same uid"),
        ({ROLES: {"shop": SHOP, "blog": {"uid": 2, "directories": "/srv/shop-2, /srv//shop/x"}}}, "overlap"),
        ({ROLES: {"shop": {"uid": 2, "directories": "/var/lib"}}}, "the agent's directory"),
        ({ROLES: {"aurora": {"uid": 2}}}, "the user of a daemon"),
        ({"aurora_scheduler_users": {"ann": "x"}}, "in both"),
        ({"aurora_scheduler_options": {"enable_mesos_fetcher": True, "allow_container_volumes": False}}, "as root"),
        ({"aurora_scheduler_options": {"allowed_container_types": "MESOS,DOCKER"}}, "as root"),
        ({"agent": {LOGINS: {"ann": "other"}}}, "host a: aurora_cluster_logins differs"),
    ],
)
def test_preflight_refuses_what_does_not_fit(variables, words):
    [problem] = check(**variables)[0]
    assert words in problem


def test_preflight_warns_where_nothing_is_separated():
    assert "has no effect" in check(aurora_cluster_security="none")[1][0]
    assert "only this collection's executor" in check(mesos_slave_executor_install_method="archive")[1][0]


def test_without_roles_an_agent_gets_nothing():
    assert not any(job_roles.describe_for_agent({}, {"ann": "x"}, True).values())


def test_one_variable_keeps_tasks_together():
    assert on_agent.SEPARATED not in job_roles.describe_for_agent(read(SECURED, ROLES), {}, True, "a", False)["files"]
    agent = {**SECURED, "group_names": ["mesos_slave"]}
    changes = ({}, {"mesos_slave_separate_roles": "no"}, {ROLES: {}}, {"group_names": ["devtools"]})
    assert [separates_tasks({**agent, **change}) for change in changes] == [True, False, False, False]


@pytest.mark.parametrize(
    ("setting", "refused", "accepted"),
    [
        ("RestrictNamespaces", [True, "yes", "~mnt net", "net"], [False, "no", "", "mnt", "~user"]),
        ("CapabilityBoundingSet", ["~CAP_SYS_ADMIN", "CAP_KILL"], ["~CAP_SYS_TIME"]),
        ("CapabilityBoundingSet", ["~CAP_SYS_PTRACE", "CAP_SYS_ADMIN"], [["CAP_SYS_PTRACE", "CAP_SYS_ADMIN"]]),
        ("SystemCallFilter", ["@system-service", ["~@reboot", "~@mount"]], ["~@reboot", "@system-service @mount"]),
    ],
)
def test_preflight_refuses_a_unit_whose_executors_cannot_mount(setting, refused, accepted):
    for value in refused:
        agent = {"mesos_slave_unit_options": {setting: value}}
        assert f"{setting} would keep the executor" in check(agent)[0][0], value
        assert check({**agent, "mesos_slave_separate_roles": "false"})[0] == []
    for value in accepted:
        assert check({"mesos_slave_unit_options": {setting: value}})[0] == [], value


def test_only_the_role_reads_its_secrets():
    files = job_roles.describe_for_agent(read(SECURED, ROLES), SECURED[LOGINS], True)["files"]
    rights = {os.path.basename(path): (file["owner"], file["mode"], file["secret"]) for path, file in files.items()}
    assert rights == {
        "key": ("shop", "0400", True),
        "logins.json": ("root", "0600", True),
        "roles.json": ("root", "0644", False),
        "separated": ("root", "0644", False),
    }
    assert json.loads(files[on_agent.ROLES]["content"]) == {"shop": {"uid": 2001, "directories": ["/srv/shop"]}}


@pytest.mark.parametrize("kind", ["java", ""])
def test_members_cannot_create_jobs_for_other_roles_at_the_upstream_scheduler(kind):
    ours, theirs = (
        job_roles.describe_for_scheduler(read(SECURED, ROLES), SECURED[LOGINS], one) for one in ("embedded", kind)
    )
    assert ours["users"] == theirs["users"] == {"ann": '"a,""b", job-role-shop'}
    assert ours["roles"] == {"job-role-shop": "thrift.AuroraSchedulerManager:*:shop"}
    calls = {one.split(":")[1] for one in theirs["roles"]["job-role-shop"].split(", ")}
    assert "startJobUpdate" in calls
    assert not calls & {"*", "createJob", "scheduleCronJob", "replaceCronTemplate"}
    guarded = set(theirs["guarded_roles"]["job-role-shop"].split(", "))
    more = {"createJob", "scheduleCronJob", "replaceCronTemplate"}
    assert guarded == {f"thrift.AuroraSchedulerManager:{call}:shop" for call in calls | more}


@pytest.mark.parametrize(("mode", "closed"), [(0o750, True), (0o744, True), (0o711, False)])
@pytest.mark.parametrize("path", ["parent/new/below", "link/new"])
def test_a_directory_that_the_role_cannot_reach_is_refused(mode, closed, path):
    with tempfile.TemporaryDirectory(dir="/tmp") as base:  # other users cannot enter pytest's directories
        os.makedirs(f"{base}/parent/inner")
        os.symlink("parent/inner", f"{base}/link")
        for directory, wanted in ((base, 0o755), (f"{base}/parent/inner", 0o755), (f"{base}/parent", mode)):
            os.chmod(directory, wanted)
        found = on_agent.find_conflicts({"shop": {"uid": 61234, "directories": [f"{base}/{path}"]}})
    assert [text.rpartition("run: ")[2] for text in found] == [f"chmod o+x {base}/parent."] * closed


def test_conflicts_with_what_a_machine_has(tmp_path):
    def find(name, uid, *directories):
        return " ".join(on_agent.find_conflicts({name: {"uid": uid, "directories": [*map(str, directories)]}}))

    (tmp_path / "link").symlink_to("nowhere")
    assert find("daemon", 1, "/usr/no-such-directory/below") == ""
    assert "the user daemon has the id 1, not 61234" in find("daemon", 61234)
    assert "belongs to the user daemon" in find("shop", 1)
    assert "the group tty has the id 5" in find("tty", 61234)
    assert "belongs to the group sudo" in find("shop", 27)
    assert "chown 61234" in find("shop", 61234, tmp_path)
    assert "cannot use" in find("shop", 61234, tmp_path / "link")


def test_an_adopted_user_with_sudo_gets_a_warning(monkeypatch):
    def run(command, **_options):
        rights = "may run the following commands" if command[-1] == "daemon" else "is not allowed to run sudo"
        return 0, f"User {command[-1]} {rights} on one", ""

    monkeypatch.setattr("shutil.which", lambda name: name)
    warnings = on_agent.find_sudo_users(run, {"daemon": {}, "nobody": {}, "no-such-user": {}})
    assert [warning.partition(":")[0] for warning in warnings] == ["aurora_cluster_job_roles.daemon"]


def test_a_directory_with_an_agent_is_created_only_there(tmp_path):
    path = tmp_path / "a:b"
    roles = read({ROLES: {"shop": {"uid": 2001, "directories": f"One:{path}, two:{path}"}}}, ROLES)
    one, three = (job_roles.describe_for_agent(roles, {}, False, name)["job_roles"] for name in ("one", "three"))
    assert (on_agent.find_new_directories(one), on_agent.find_new_directories(three)) == ({str(path): "shop"}, {})
    assert on_agent.find_copies(three) == []
    (path / "data").mkdir(parents=True)
    assert on_agent.find_copies(one) == []
    assert "belongs on One, two, but this agent has a copy with files" in on_agent.find_copies(three)[0]


@pytest.mark.parametrize(
    ("directories", "words"),
    [
        (["A:/srv/shop", "s:/srv/shop"], "s is not in the group mesos_slave"),
        (["a:/srv/shop", "/srv/shop"], "overlap"),
        (["a:/etc/aurora-cluster"], "overlaps the agent's directory"),
    ],
)
def test_a_directory_with_an_agent_is_checked(directories, words):
    [problem] = check(**{ROLES: {"shop": {**SHOP, "directories": directories}}})[0]
    assert words in problem
