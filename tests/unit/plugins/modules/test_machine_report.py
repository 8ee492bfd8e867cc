# SPDX-License-Identifier: GPL-3.0-or-later
"""What a report holds, and what it keeps to itself."""

from __future__ import annotations

import io
import shutil
import tarfile

import pytest
from ansible_collections.aurora.cluster.plugins.modules.cluster_report import write
from ansible_collections.aurora.cluster.plugins.modules.machine_report import masked, pack, setting


@pytest.mark.parametrize(
    "line",
    [
        'MESOS_HOOK_PASSWORD="xyzzy plugh"',
        'VAULT_TOKEN="xyzzy plugh"',
        "AURORA_FLAGS=\"-a=b '-zk_digest_credentials=aurora:xyzzy'\"",
        '{"principal": "ops", "secret": "xyzzy"}',
        "zk://mesos:xyzzy@zk1:2181/mesos",
        "python3 app.py --db-password xyzzy --port 80",
        'app -password "xyzzy"',
        "secrets[0] = xyzzy",
    ],
)
def test_secrets_are_cut(line):
    assert "xyzzy" not in masked(line)
    assert masked(f"{line}\nport=5050").endswith("\nport=5050")


def test_what_only_tells_of_a_secret_is_kept():
    line = "/etc/aurora-cluster/mesos-agent-credential.json cannot be read: Permission denied"
    assert masked(line) == line


def test_a_file_that_not_everybody_may_read_is_only_measured(tmp_path):
    file = tmp_path / "login"
    file.write_text("ops xyzzy")
    file.chmod(0o640)
    assert setting(str(file)) == "(not shown: 9 bytes, not world-readable)\n"
    file.chmod(0o644)
    assert setting(str(file)) == "ops xyzzy"


def test_machines_stand_beside_each_other_in_one_archive(tmp_path):
    for name in ("one", "two"):
        shutil.move(pack({"units.txt": name}), tmp_path / f"{name}.tar.gz")
    whole = io.BytesIO()
    write(whole, "example", str(tmp_path), {"plan.txt": "same"})
    with tarfile.open(fileobj=io.BytesIO(whole.getvalue())) as archive:
        assert archive.getnames() == ["example/plan.txt", "example/one/units.txt", "example/two/units.txt"]
        assert archive.extractfile("example/two/units.txt").read() == b"two"
