# SPDX-License-Identifier: GPL-3.0-or-later
"""The embedded scheduler on loopback, with the Mesos of embedded/aurora/tests that runs every task.

It prints its address, and ends with its input. It is a process of its own, because those tests have their own module `conftest`.
"""

from __future__ import annotations

import select
import sys
import threading
from pathlib import Path
from types import SimpleNamespace


def main() -> None:
    source = Path(__file__).parents[2] / "embedded/aurora"
    sys.path[:0] = [str(source), str(source / "tests")]
    from aurora.common import web
    from aurora.scheduler import api, flags
    from aurora.scheduler.scheduler import Scheduler
    from conftest import words
    from test_scheduler import Memory, offer, report

    options = flags.parse(words())[0]
    scheduler = Scheduler(options, Memory(), None, "h", "http://h/scheduler")
    program = SimpleNamespace(state="ACTIVE", scheduler=scheduler, flags=options, realm=None)
    server = web.Server(("127.0.0.1", 0), type("Handler", (api.Api,), {"program": program}))
    program.url = f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(program.url, flush=True)
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        with scheduler.changing():
            scheduler.place([offer("agent1", cpus=64.0, mem=65536.0, disk=65536.0)])
            report(scheduler, "TASK_RUNNING", "ASSIGNED")
            report(scheduler, "TASK_KILLED", "KILLING", "RESTARTING")
            scheduler.tick()


if __name__ == "__main__":
    main()
