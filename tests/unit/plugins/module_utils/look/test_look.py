# SPDX-License-Identifier: GPL-3.0-or-later
"""What is read of a machine, from files as the roles write them."""

from __future__ import annotations

import hashlib

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import look


def test_a_held_package_is_there():
    """dpkg says "hold ok installed" of it; status alone counts."""
    said = "Package: mesos\nStatus: hold ok installed\nVersion: 1.11.0-3\n\n"
    said += "Package: thermos\nStatus: deinstall ok config-files\nVersion: 0.21\n\n"
    assert look.packages(lambda _command: (1, said, "no package aurora"), ["mesos", "thermos", "aurora"]) == {
        "mesos": "1.11.0-3"
    }


@pytest.mark.parametrize(
    ("form", "text", "found"),
    [
        (
            "mesos",
            'MESOS_ZK="zk://user:hush@zk1:2181/mesos"\nMESOS_WORK_DIR="/srv/a \\"b\\""\nMESOS_PORT="5050"\n',
            {"zk": "zk://zk1:2181/mesos", "work_dir": '/srv/a "b"', "port": "5050", "quorum": ""},
        ),
        (
            "flags",
            'AURORA_FLAGS="-http_port=8081 \'-cluster_name=a b\'"\nLIBPROCESS_PORT="8083"\n',
            {"http_port": "8081", "cluster_name": "a b", "LIBPROCESS_PORT": "8083"},
        ),
        (
            "properties",
            "# a comment=1\nclientPort=2181\nserver.2=zk2:2888:3888\nserver.1=zk1:2888:3888\n",
            {"clientPort": "2181", "members": "2=zk2 1=zk1", "ports": "2=2888:3888 1=2888:3888", "dataDir": ""},
        ),
    ],
)
def test_deployed_settings(tmp_path, form, text, found):
    (tmp_path / "settings").write_text(text)
    assert look.settings(str(tmp_path / "settings"), form, list(found)) == found


@pytest.mark.parametrize(
    ("form", "data", "found"),
    [
        ("mesos", b"MESOS_QUORUM=2\nMESOS_WORK_DIR = '/srv/m'\r\n", {"quorum": "2", "work_dir": "/srv/m"}),
        ("mesos", b"# B\xfcro\nMESOS_Work_Dir=/srv/m \n", {"work_dir": "/srv/m"}),
        ("mesos", b"#Security: tls with the secrets a_b\r\nA=a", {"security": "tls with the secrets a_b"}),
        ("flags", b"AURORA_FLAGS=-http_port=81 -native_log_file_path=/srv/db\n", {"native_log_file_path": "/srv/db"}),
        ("flags", b"AURORA_FLAGS='-native_log_file_path /srv/db -http_port 81'", {"native_log_file_path": "/srv/db"}),
        ("flags", b'AURORA_FLAGS="--native_log_file_path=\'\\"/srv/db\\"\'"', {"native_log_file_path": "/srv/db"}),
        ("properties", b"dataDir: /srv/z\nclientPort 2181", {"dataDir": "/srv/z", "clientPort": "2181"}),
        ("properties", b"dataDir=/srv/z\n", {"dataLogDir": "/srv/z"}),
        ("properties", b"server.1 zk1:1:2;2181\nserver.2: zk2:1:2:participant\n", {"members": "1=zk1 2=zk2"}),
        ("properties", b"server.1=zk1:1:2;2181\nserver.2=zk2:1:2:observer;2181\n", {"ports": "1=1:2 2=1:2"}),
    ],
)
def test_settings_that_a_person_wrote(tmp_path, form, data, found):
    (tmp_path / "settings").write_bytes(data)
    assert look.settings(str(tmp_path / "settings"), form, list(found)) == found


def test_settings_in_files_that_settings_name(tmp_path):
    (tmp_path / "flags").write_text("# Ours\n\n -native_log_file_path=/srv/db \n")
    (tmp_path / "members").write_text("server.1: zk1:2888:3888\n")
    (tmp_path / "work_dir").write_text("/srv/mesos\n")
    (tmp_path / "a").write_text(f"AURORA_FLAGS=-http_port=81 @{tmp_path}/flags @{tmp_path}/none\n")
    (tmp_path / "z").write_text(f"dataDir=/srv/z\ndynamicConfigFile={tmp_path}/members\n")
    (tmp_path / "m").write_text(f"MESOS_WORK_DIR=file://{tmp_path}/work_dir\n")
    for name, form, found in (
        ("a", "flags", {"native_log_file_path": "/srv/db", "http_port": "81"}),
        ("z", "properties", {"dataDir": "/srv/z", "members": "1=zk1"}),
        ("m", "mesos", {"work_dir": "/srv/mesos"}),
    ):
        assert look.settings(str(tmp_path / name), form, list(found)) == found


def test_more_than_settings_are_is_refused_at_once(tmp_path):
    (tmp_path / "settings").write_bytes(b"#" * (look.LARGEST + 1))
    with pytest.raises(ValueError, match="larger than 4 MiB"):
        look.settings(str(tmp_path / "settings"), "mesos", [])


def test_a_setting_that_names_a_file(tmp_path):
    """The URL with a password is what the inventory has, and of a domain the inventory has the file's name."""
    (tmp_path / "zk").write_text("zk://user:hush@zk1:2181/mesos\n")
    (tmp_path / "settings").write_text(f'MESOS_ZK="file://{tmp_path}/zk"\nMESOS_DOMAIN="file:///etc/domain.json"\n')
    found = look.settings(str(tmp_path / "settings"), "mesos", ["zk", "domain"])
    assert found == {"zk": "zk://zk1:2181/mesos", "domain": "file:///etc/domain.json"}


def test_nothing_deployed_is_not_an_empty_setting(tmp_path):
    assert look.settings(str(tmp_path / "none"), "mesos", ["port"]) is None


def test_how_a_file_differs(tmp_path):
    path = tmp_path / "file"
    assert look.file_difference(str(path), {}) == "missing"
    path.write_text("text")
    path.chmod(0o640)
    digest = hashlib.sha256(b"text").hexdigest()
    assert look.file_difference(str(path), {"sha256": digest, "mode": "0640"}) == ""
    assert look.file_difference(str(path), {"sha256": digest, "mode": "0644"}) == "mode"
    assert look.file_difference(str(path), {"sha256": "0" * 64}) == "content"
    assert look.file_difference(str(path), {"owner": "daemon"}) == "owner"


@pytest.mark.parametrize(("now", "difference"), [("User=a", ""), ("User=b", "content")])
def test_a_comment_of_a_unit_restarts_no_daemon(tmp_path, now, difference):
    path = tmp_path / "a.service"
    path.write_text("# As an earlier release said it.\n[Service]\nUser=a\n")
    text = f"[Service]\n# As this one does.\n{now}\n".encode()
    wanted = {"sha256": hashlib.sha256(text).hexdigest(), "form": "unit", "meaning": look.meaning("unit", text)}
    assert look.file_difference(str(path), wanted) == difference


def test_a_unit_runs_with_what_is_there_or_says_what_it_has_not_read(tmp_path, monkeypatch):
    monkeypatch.setattr(look, "NOTES", str(tmp_path))
    settings = tmp_path / "settings"
    settings.write_text("old")
    assert look.unit_has_read("a.service", "") == "has no record of the settings it was started with"
    (tmp_path / "a.service.sha256").write_text(f"{hashlib.sha256(b'old').hexdigest()}  {settings}\n")
    (tmp_path / "a.service.versions").write_text("mesos\t1.10\n")
    assert look.unit_has_read("a.service", "mesos\t1.10\n") == ""
    # A version that a pattern such as 3.* matched before and after is another one all the same.
    assert look.unit_has_read("a.service", "mesos\t1.11\n") == "is still running mesos 1.10"
    settings.write_text("new")
    assert look.unit_has_read("a.service", "mesos\t1.10\n") == "has not loaded the current settings"


def test_the_archive_of_either_layout_is_known(tmp_path):
    unpacked = tmp_path / "mesos-0123456789ab"
    unpacked.mkdir()
    (tmp_path / "mesos").symlink_to(unpacked)
    assert look.archive(str(tmp_path / "mesos")) == "0123456789ab"
    (unpacked / ".aurora-cluster-archive").write_text("sha256:fedcba987654321")
    assert look.archive(str(unpacked)) == "fedcba987654"
    assert look.archive_name(str(unpacked)) == ""
    (unpacked / ".aurora-cluster-archive").write_text("sha256:fedcba987654321  mesos 1.tar")
    assert look.archive_name(str(tmp_path / "mesos")) == "mesos 1.tar"
    assert look.archive(str(tmp_path)) == ""


def test_units_of_a_component_that_are_not_wanted_any_more(tmp_path, monkeypatch):
    monkeypatch.setattr(look, "UNITS", str(tmp_path))
    for unit in ("aurora-proxy.service", "aurora-scheduler.service", "thermos.service"):
        (tmp_path / unit).write_bytes(b"# Written by Ansible; a change by hand is undone by the next run.\n")
    (tmp_path / "mesos-agent.service").write_text("[Unit]\n")  # a person's
    assert look.unwanted_units("aurora_scheduler", ["aurora-scheduler.service"]) == ["aurora-proxy.service"]
    assert look.unwanted_units("mesos_slave", []) == ["thermos.service"]
