# SPDX-License-Identifier: GPL-3.0-or-later
"""List the tasks that announce a port named metrics, in the form of Prometheus' http_sd_configs.

Prometheus' own serverset_sd_configs would read every node below the path, and fail at the scheduler's nodes, which are not public.
"""

from __future__ import annotations

import contextlib
import functools
import logging
from collections.abc import Iterator

from kazoo.exceptions import NoAuthError

from .members import parse_endpoint
from .reader import ERRORS, Logins, Reader

CONNECT = 8  # seconds, in which the client also gets past a server that does not answer
LEVELS = 3  # role, environment and name

log = logging.getLogger("announcements")


@functools.lru_cache(maxsize=1024)
def report_refusal(path: str) -> None:
    """Once for each path, because Prometheus asks again and again."""
    log.warning("ZooKeeper denies reading %s, so tasks that are announced there are not monitored", path)


def find_members(reader: Reader, path: str, levels: int) -> Iterator[tuple[str, bytes | None]]:
    """Yield path and data of the members of the jobs that are so many levels below a path."""
    try:
        if levels:
            for name in reader.list_children(path or "/"):
                yield from find_members(reader, f"{path}/{name}", levels - 1)
        else:
            yield from sorted(reader.read_members(path).items())
    except NoAuthError:
        if levels == LEVELS:
            raise
        report_refusal(path)


def find_targets(ensemble: str, path: str, logins: Logins) -> list[dict[str, object]]:
    """Raise OSError if ZooKeeper does not answer, or denies reading the path."""
    if not ensemble:
        return []
    with contextlib.closing(Reader(ensemble, logins)) as reader:
        if not reader.client.start_async().wait(CONNECT):
            raise OSError(f"no ZooKeeper server answered within {CONNECT} s")
        try:
            members = list(find_members(reader, path.rstrip("/"), LEVELS))
        except ERRORS as error:
            raise OSError(f"cannot read {path} in ZooKeeper: {error!r}") from None
    targets: list[dict[str, object]] = []
    for node, data in members:
        job = node.rpartition("/")[0]
        if data is None:
            report_refusal(job)
        with contextlib.suppress(ValueError):  # most jobs have no such port
            endpoint = parse_endpoint(data, "metrics")
            labels = {"aurora_job": "/".join(job.split("/")[-LEVELS:]), "shard": endpoint.shard}
            targets.append({"targets": [f"{endpoint.host}:{endpoint.port}"], "labels": labels})
    return targets
