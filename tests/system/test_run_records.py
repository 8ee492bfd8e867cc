# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of one-off jobs are added to those of a backup, in a real ZooKeeper."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.run_records import add_records, read_records
from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from balancer import Balancer

ROOT, LOGIN = "/aurora/scheduler@runs", "aurora:secret"


def record(started, end):
    return {"digest": "d", "started": started, "instances": 1, "end": end}


@pytest.mark.beyond_core
def test_newer_records_are_added_and_no_record_gets_older(tmp_path, request):
    server = Balancer(tmp_path)
    request.addfinalizer(server.close)
    server.start_zookeeper()
    saved = {"a/b/again": record(1, "finished"), "a/b/ends": record(1, "unknown"), "a/b/ended": record(1, "finished")}
    saved |= {"a/b/later": record(2, "unknown"), "a/b/removed": record(1, "failed")}
    newer = {"a/b/again": record(2, "unknown"), "a/b/ends": record(1, "finished"), "a/b/new": record(2, "finished")}
    older = {"a/b/ended": record(1, "unknown"), "a/b/later": record(1, "finished")}
    with znodes.connect(f"127.0.0.1:{server.zk_port}", (LOGIN,), 60) as session:
        assert read_records(session, ROOT) == {}
        assert add_records(session, ROOT, saved, LOGIN)
        session.write(f"{ROOT}/a:b:damaged", "[", znodes.closed(LOGIN))
        assert [add_records(session, ROOT, newer | older, LOGIN) for _run in range(2)] == [True, False]
        assert read_records(session, ROOT) == saved | newer
        assert set(session.acl(ROOT)) == set(session.acl(f"{ROOT}/a:b:new")) == set(znodes.closed(LOGIN))
