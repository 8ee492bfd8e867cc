# SPDX-License-Identifier: GPL-3.0-or-later
"""recovery-tool: puts a backup in the place of the scheduler's state. What was there is kept in a file."""

import json
import logging
import sys
import time
from pathlib import Path

from kazoo.handlers.threading import KazooTimeoutError

from ..common import zookeeper
from ..common.durable import write_file
from . import flags, main, store
from .tasks import MALFORMED, Refused, check_shape

END = {"type": "string", "required": True, "choices": ["BACKUP", "LOG"]}
FLAGS = {"from": END, "to": END, "backup": {"type": "string", "required": True}}
FLAGS["batch-size"] = {"type": "integer", "default": "50", "effect": "none"}
FLAGS |= {name: spec for name, spec in flags.known().items() if name.startswith(("dlog_", "native_log_", "zk_"))}


def read(path):
    """A backup, each entry of it checked."""
    saved = json.loads(Path(path).read_text())
    if not isinstance(saved, dict) or not {"frameworkId", "tasks"} <= {*saved}:
        raise Refused("not a backup created by the embedded scheduler")
    check_shape(saved["frameworkId"] or "", str, "frameworkId")
    for table, check in store.TABLES.items():
        for name, value in saved.setdefault(table, {}).items():
            try:
                check(value, name)
            except Refused as error:
                raise Refused(f"{table}/{name}: {error}") from None
    return saved


def restore(options):
    if (getattr(options, "from"), options.to) != ("BACKUP", "LOG"):
        raise Refused(
            "only -from BACKUP -to LOG is supported; to create a backup, run `aurora-admin scheduler_backup_now`"
        )
    main.check_log(options.native_log_file_path)
    try:
        saved = read(options.backup)
    except (OSError, Refused, *MALFORMED) as error:
        raise Refused(f"cannot use -backup={options.backup}: {error}") from None
    saved["runs"] = {}  # a cron run that was due or waiting may have run since the backup
    hosts = options.zk_endpoints + (options.zk_chroot_path or "")
    zk, root = zookeeper.connect(hosts, options.zk_digest_credentials, wait=10), options.native_log_zk_group_path
    if leader := zookeeper.first(zk, root, "leader_"):
        raise Refused(f"{leader['host']} is still the leader at {root}: stop all schedulers first")
    present = store.Store(zk, root)
    if present.framework_id or any(present.tables.values()):
        kept = f"{options.backup}.replaced-{time.strftime('%Y-%m-%d-%H-%M-%S')}"
        write_file(kept, json.dumps(present.dump()), 0o640)
        print(f"Saved the previous state to {kept}")
    for table, entries in present.tables.items():
        for name in {*entries} - {*saved[table]}:
            present.delete(name, table)
        for name, value in saved[table].items():
            present.put(name, value, table)
        print(f"{len(saved[table])} {table} restored")
    present.set_framework_id(saved["frameworkId"] or "")
    present.flush()


def run():
    logging.basicConfig(format="%(message)s")
    words = []
    for word in sys.argv[1:]:  # -name value is -name=value
        joined = words and words[-1].startswith("-") and "=" not in words[-1] and not word.startswith("-")
        words = [*words[:-1], f"{words[-1]}={word}"] if joined else [*words, word]
    if {"-h", "-help", "--help"} & {*words}:
        return flags.usage(FLAGS)
    try:
        options, notes = flags.parse(words, FLAGS)
        print(*notes, sep="\n", end="\n" if notes else "", file=sys.stderr)
        return restore(options)
    except (flags.FlagError, OSError, Refused, KazooTimeoutError) as error:
        sys.exit(f"recovery-tool: {error}")
