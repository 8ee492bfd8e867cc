# SPDX-License-Identifier: GPL-3.0-or-later
"""What stands against a component, such as settings that somebody made for the start wrapper of Apache's packages."""

from __future__ import annotations

import re

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import digests_below
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.blockers import find_blockers, lost_settings

WANTED = {"mesos-master/work_dir": "/data/mesos", "mesos-master/quorum": 2, "mesos/zk": "zk://user:hush@zk1:2181/mesos"}


def lost(etc, files: dict[str, str]) -> str:
    """Return the error for these files below a directory that stands for /etc."""
    for path, content in files.items():
        (etc / path).parent.mkdir(parents=True, exist_ok=True)
        (etc / path).write_text(content)
    wrapper = {f"{etc}/{path}": {"variable": f"the_{path[-2:]}", "value": value} for path, value in WANTED.items()}
    seen = digests_below([f"{etc}/mesos-master", f"{etc}/mesos-agent", f"{etc}/mesos/zk"])
    return lost_settings("mesos_master", wrapper, seen).replace(f"{etc}/", "")


@pytest.mark.parametrize(
    "files",
    [
        {},
        {"mesos-master/work_dir": "/var/lib/mesos\n", "mesos-master/quorum": "1\n"},
        {"mesos/zk": "zk://localhost:2181/mesos\n"},
        {"mesos-master/work_dir": "/var/lib/mesos", "mesos-master/quorum": "1"},
        {"mesos-master/work_dir": "/data/mesos\n", "mesos-master/quorum": "2", "mesos/zk": f"{WANTED['mesos/zk']}\n"},
        {"mesos-master/quorum": "2 \r\n", "mesos/zk": f"{WANTED['mesos/zk']} \n\n"},
        {"mesos/credentials": "hush"},
    ],
)
def test_what_a_package_brought_or_a_variable_says_is_no_loss(tmp_path, files):
    assert lost(tmp_path, files) == ""


@pytest.mark.parametrize(
    ("files", "remedies"),
    [
        (
            {"mesos-master/work_dir": "/srv/mesos\n", "mesos-master/quorum": "1\n"},
            {"mesos-master/work_dir: set the_ir to the value in this file."},
        ),
        ({"mesos-master/quorum": "3\n"}, {"mesos-master/quorum: set the_um to the value in this file."}),
        ({"mesos/zk": "zk://user:secret@elsewhere:2181/mesos\n"}, {"mesos/zk: set the_zk to the value in this file."}),
        (
            {"mesos-master/?no-switch_user": "", "mesos-master/attributes/rack": "a\n", "mesos-agent/quorum": "1\n"},
            {
                f"{path}: add an entry to mesos_master_options, with the file name as the key and the contents as the value."
                for path in ("mesos-master/?no-switch_user", "mesos-master/attributes/rack", "mesos-agent/quorum")
            },
        ),
    ],
)
def test_what_a_person_set_is_named_with_what_to_do_and_not_shown(tmp_path, files, remedies):
    said = lost(tmp_path, files)
    assert set(re.findall(r"(mesos(?:-master|-agent)?/\S+: [^.]*\.)", said)) == remedies
    assert said.endswith("remove the files or set mesos_master_wrapper_settings to ignore")
    assert "secret" not in said


def test_a_missing_file_is_told():
    about = {"needs": [{"name": "/opt/jdk/bin/java", "error": "no java"}]}
    seen = {"missing": ["/opt/jdk/bin/java"], "foreign": []}
    assert find_blockers(about, seen) == ["no java"]
    assert find_blockers(about, {**seen, "missing": []}) == []
