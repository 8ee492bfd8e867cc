# SPDX-License-Identifier: GPL-3.0-or-later
"""Which runs write secrets, and what the others get."""

from __future__ import annotations

import datetime
import errno
import shutil
from pathlib import Path

import pytest
from ansible import constants, context
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode, secrets, stored
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS, StoredSecrets


@pytest.fixture(autouse=True)
def own_command(monkeypatch, tmp_path_factory):
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path_factory.mktemp("command")))


@pytest.fixture(scope="module")
def made(tmp_path_factory):
    store = Secrets(str(tmp_path_factory.mktemp("secrets")))
    store.identity()
    store.certificate("one", ["one"])
    return store.directory


@pytest.fixture
def place(made, tmp_path):
    return shutil.copytree(made, f"{tmp_path}/secrets")


def read_all(place):
    return {path.name: path.read_bytes() for path in Path(place).iterdir() if path.is_file()}


@pytest.mark.parametrize(
    ("ci", "variables", "discards"),
    [
        ("", {}, False),
        ("false", {}, False),
        ("true", {}, True),
        ("woodpecker", {"aurora_cluster_provider": "exoscale"}, True),
        ("", {"awx_job_id": 7}, True),
        ("", {"tower_job_id": 7}, True),
        ("true", {"aurora_cluster_write_secrets": "no"}, True),
        ("true", {"aurora_cluster_write_secrets": "yes"}, False),
        ("true", {"aurora_cluster_provider": "local"}, False),
    ],
)
def test_which_runs_would_discard_their_files(monkeypatch, ci, variables, discards):
    monkeypatch.setenv("CI", ci)
    assert run_mode.discards_files(variables) == discards
    run_mode.set_marks(run_mode.CREATES)
    assert not run_mode.discards_files(variables)


def test_check_mode_gets_the_same_stand_in_each_time_and_no_directory(monkeypatch, tmp_path):
    monkeypatch.setattr(context, "CLIARGS", {"check": True})
    assert Secrets(f"{tmp_path}/new").identity() == Secrets(f"{tmp_path}/new").identity()
    assert ([*tmp_path.iterdir()], run_mode.list_stand_ins()) == ([], sorted(PASSWORDS))


def test_a_stand_in_differs_from_the_certificate_that_stays_and_ends_with_the_reading(place):
    before = read_all(place)
    with run_mode.use_stand_ins():
        stand_in = Secrets(place).certificate("one", ["one", "uno"])
        assert Secrets(place).certificate("one", ["one", "uno"]) == stand_in
        assert StoredSecrets(place).read_certificate("one") != stand_in
        assert (read_all(place), run_mode.list_stand_ins()) == (before, ["one.crt", "one.key"])
    assert Secrets(place).certificate("one", ["one", "uno"]) != stand_in
    assert (read_all(place) != before, run_mode.list_stand_ins()) == (True, [])


@pytest.mark.parametrize("marks", [(), (run_mode.READS,)])
def test_a_job_only_warns_of_a_certificate_that_is_valid_for_a_month(place, monkeypatch, marks):
    before, late = read_all(place), stored._now() + datetime.timedelta(days=stored.HOST_DAYS - 32)
    monkeypatch.setattr(stored, "_now", lambda: late)
    monkeypatch.setattr(secrets, "warn", (said := []).append)
    run_mode.set_marks(*marks)
    assert Secrets(place, variables={"awx_job_id": 7}).certificate("one", ["one"])[0] == before["one.crt"].decode()
    assert (["one.crt, which expires on" in line for line in said], read_all(place)) == ([True], before)


def test_a_job_stops_in_a_certificate_s_last_month(place, monkeypatch):
    before, late = read_all(place), stored._now() + datetime.timedelta(days=stored.HOST_DAYS - 29)
    monkeypatch.setattr(stored, "_now", lambda: late)
    with pytest.raises(ValueError, match=r"one\.crt.* Run aurora\.cluster\.secrets.* aurora_cluster_write_secrets"):
        Secrets(place, variables={"awx_job_id": 7}).certificate("one", ["one"])
    assert read_all(place) == before


@pytest.mark.parametrize("room", range(4))
def test_a_full_disk_loses_no_password_and_a_second_run_replaces_only_the_rest(place, monkeypatch, room):
    store, names, before, written = Secrets(place), ["agent", "operator"], read_all(place), []

    def write_file(path, text, real=secrets.write_file):
        if len(written) == room:
            raise OSError(errno.ENOSPC, "No space left on device")
        written.append(real(path, text))

    def replace():
        store.replace_passwords(names, "kept.old", lambda name: store.data(name) == before[name])

    with monkeypatch.context() as patch:
        patch.setattr(secrets, "write_file", write_file)
        with pytest.raises(OSError, match="No space"):
            replace()
    between = read_all(place)
    replace()
    assert between.keys() == before.keys()
    assert [store.data(name) in (before[name], between[name]) for name in names] == [room == 3, False]
    assert read_all(f"{place}/kept.old") == {name: before[name] for name in names}
