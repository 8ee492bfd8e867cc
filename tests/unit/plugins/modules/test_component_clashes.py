# SPDX-License-Identifier: GPL-3.0-or-later
"""Files, directories and unit options of the inventory that clash with the role's own, or with the machine."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import clashes
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.blockers import list_replaced_settings
from members import member

OTHER = {"owner": "no-such-user", "group": "no-such-group", "mode": "0750"}
FILE = {"sha256": "0"}


def find(directory, wanted=(), package="", is_state=False, is_deployed=True, owner=OTHER["owner"], daemon=None):
    def search(_command):
        return (0, f"{package}: {directory}\n", "") if package else (1, "", "no path found")

    state = {"directories": [str(directory)] if is_state else [], "patterns": ["CURRENT"]}
    rights = {**OTHER, "owner": owner}
    files = {str(directory / name): FILE for name in wanted}
    daemon = daemon or {"differs": {str(directory): "owner"}, "active": True}
    found = clashes.list_clashes(search, {str(directory): rights, **files}, daemon, state, is_deployed)
    return " ".join(found)


@pytest.mark.parametrize(
    ("names", "options", "said"),
    [
        ([], {}, ""),
        ([], {"package": "base-files"}, "is a directory of the system"),
        (["scheduler-backup-2026-01-01-00-00"], {"package": "base-files"}, "is a directory of the system"),
        ([], {"package": "base-files, zookeeper"}, "is a directory of the system"),
        (["notes"], {}, "contains other files"),
        (["notes"], {"package": "libzookeeper-java, zookeeper"}, ""),
        (["notes", "zoo.cfg"], {"wanted": ["zoo.cfg"]}, ""),
        (["notes", "scheduler-backup-2026-01-01-00-00"], {}, ""),
        (["CURRENT"], {"is_state": True}, "does not own its data"),
        (["CURRENT"], {"is_state": True, "is_deployed": False}, ""),
        (["CURRENT"], {"is_state": True, "is_deployed": False, "owner": "daemon"}, "does not own its data"),
        (["CURRENT"], {"is_state": True, "daemon": {"differs": {}, "active": False}}, "does not own its data"),
        (["CURRENT"], {"is_state": True, "daemon": {"differs": {}, "active": True}}, ""),
        (["notes"], {"daemon": {"differs": {}, "active": False}}, ""),
    ],
)
def test_a_daemon_takes_only_a_directory_that_is_its_own(tmp_path, names, options, said):
    for name in names:
        (tmp_path / name).write_text("x")
    found = find(tmp_path, **options)
    assert (bool(found), said in found) == (bool(said), True), found


def test_the_remedy_names_the_directory_behind_a_link(tmp_path):
    (tmp_path / "CURRENT").write_text("x")
    (tmp_path / "link").symlink_to(tmp_path)
    assert f"`chown -R no-such-user {tmp_path.resolve()}`" in find(tmp_path / "link", is_state=True)


def test_a_file_behind_a_link_is_the_same_file(tmp_path):
    (tmp_path / "link").symlink_to(tmp_path)
    assert "are the same file" in "".join(clashes.find_same_files([f"{tmp_path}/zoo.cfg", f"{tmp_path}/link/zoo.cfg"]))
    assert [*clashes.find_same_files([f"{tmp_path}/zoo.cfg", f"{tmp_path}/link/other"])] == []


def test_the_plan_refuses_a_clash_and_installs_a_missing_account():
    def plan(**changes):
        return states.member_row("zookeeper", "a", member("zookeeper", "standalone", **changes), True, "")

    missing = [*clashes.find_missing_accounts({"/data": OTHER, "/etc": {"owner": "root"}, "/file": {**OTHER, **FILE}})]
    assert missing == ["user no-such-user", "group no-such-group"]
    rows = [plan(), plan(clashes=["No."]), plan(missing_accounts=missing)]
    assert [row.state for row in rows] == ["same", "refused", "install"]


def test_an_owner_may_be_a_number(tmp_path):
    status = tmp_path.stat()
    assert clashes.file_difference(str(tmp_path), {"owner": str(status.st_uid), "group": status.st_gid}) == ""
    assert clashes.file_difference(str(tmp_path), {"owner": str(status.st_uid + 1)}) == "owner"


def test_only_an_owner_that_no_step_creates_is_unknown():
    wanted = {"/data": OTHER, "/a": {**FILE, **OTHER}, "/b": {**FILE, "owner": "no-such-role", "group": 4242}}
    assert [*clashes.find_unknown_owners(wanted, ["no-such-role"])] == []
    [error] = clashes.find_unknown_owners(wanted, [])
    assert error.startswith("/b would belong to the user no-such-role, which does not exist")


def test_a_file_that_the_inventory_has_dropped_is_named(tmp_path, monkeypatch):
    paths = [str(tmp_path / name) for name in ("kept", "dropped", "aurora-cluster.conf", "gone")]
    for name in ("kept", "dropped", "aurora-cluster.conf"):
        (tmp_path / name).write_text("x")
    (tmp_path / "a.service").write_text(
        f"ExecStartPre=+/bin/sh -c 'umask 077 && sha256sum {' '.join(paths)} >/run/a'\n"
    )
    monkeypatch.setattr(clashes, "UNITS", str(tmp_path))
    assert clashes.list_dropped_files("a.service", {f"{tmp_path}//kept": FILE}) == [paths[1]]


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"user_files": {"/etc/zk/zoo.cfg": {}}}, "must not replace"),
        ({"user_files": {"/etc/default/zk": {}}}, "must not replace"),
        ({"user_files": {"/etc/systemd/system/./zk.service": {}}}, "must not replace"),
        ({"user_files": {"/data/myid": {}}}, "must not replace"),
        ({"service_section": {"Environment": 'TZ=UTC "JAVA_OPTIONS=-Xmx1g"'}}, "own JAVA_OPTIONS overrides"),
        ({"service_section": {"Environment": ["TZ=UTC"]}}, ""),
        ({"user_files": {"/etc/zk/": {}}}, "is a directory"),
        ({"service_section": {"ExecStartPre": ["", "/bin/true"]}}, "an empty ExecStartPre"),
        ({"service_section": {"EnvironmentFile": ""}}, "an empty EnvironmentFile"),
        ({"user_files": {"/etc/zk/log4j.properties": {}}, "service_section": {"ExecStartPre": ["/bin/true"]}}, ""),
    ],
)
def test_the_user_cannot_replace_the_role_s_settings(changes, said):
    daemon = {
        "unit": "zk.service",
        "environment_file": "/etc/default/zk",
        "environment": {"JAVA_OPTIONS": ""},
        **changes,
    }
    about = {"component": "zookeeper", "settings": {"path": "/etc/zk//zoo.cfg"}, "daemons": [daemon]}
    about["state"] = {"directories": ["/data"], "member": "myid"}
    found = " ".join(list_replaced_settings(about))
    assert (bool(found), said in found) == (bool(said), True), found


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("zookeeper_environment", {"MINE": "hunter2\n"}),
        ("mesos_slave_environment", {"MINE": ["hunter2"]}),
        ("zookeeper_environment", ["MY_TOKEN=hunter2"]),
        ("zookeeper_options", "ssl.keyStore.password=hunter2"),
        ("zookeeper_unit_options", {"Environment": "A=hunter2\n"}),
        ("zookeeper_files", [{"path": "/etc/a", "content": "hunter2"}]),
    ],
)
def test_an_error_does_not_show_what_may_be_a_secret(name, value):
    [problem] = find_problems(name, value, load_roles())
    assert problem.startswith(name)
    assert "hunter2" not in problem


@pytest.mark.parametrize("serves", [True, False])
def test_the_owner_is_checked_between_two_crashes(tmp_path, serves):
    (tmp_path / "CURRENT").write_text("x")
    state = {"directories": [str(tmp_path)], "patterns": ["CURRENT"]}
    daemon = {"differs": {}, "active": True, "starting": True}
    found = clashes.list_clashes(None, {str(tmp_path): OTHER}, daemon, state, True, serves)
    assert ("does not own its data" in " ".join(found)) != serves
