# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs in the emulated machine: an agent's stand-in gives real executors tasks that are to be limited."""

import json
import os
import subprocess
import sys
import time
from pathlib import Path

from agent import AgentServer, assign, launch

sys.path.append("/usr/share/aurora/bin/thermos_observer.pex")
from aurora.observer.consumption import read_cgroup

SLICE = Path("/sys/fs/cgroup/mesos.slice")


class Started:
    """An executor with one process, started as an agent does."""

    def __init__(self, name, command, megabytes, cpus=0.5, flags=()):
        said = {"task": {"processes": [{"name": "a", "cmdline": command}], "resources": {"ram": megabytes << 20}}}
        data = json.dumps(assign(said, task_id=name, name=name)).encode()
        amounts = [{"name": "mem", "scalar": {"value": megabytes}}, {"name": "cpus", "scalar": {"value": cpus}}]
        more = {"resources": amounts, "executor": {"resources": [{"name": "mem", "scalar": {"value": 32}}]}}
        self.name, self.agent, self.run = name, AgentServer(launch(data, name, **more)), Path("/run/tasks", name)
        self.run.mkdir(parents=True)
        environment = {**self.agent.environment(self.run), "PATH": os.environ["PATH"]}
        program = ["/usr/bin/python3", "/usr/share/aurora/bin/thermos_executor.pex", *flags]
        with open(self.run / "log", "wb") as log:
            self.program = subprocess.Popen(program, env=environment, stdout=log, stderr=log)

    def end(self):
        """Its last state and the reason."""
        self.program.wait(200)
        return tuple(self.agent.updates[-1][name] for name in ("state", "message"))

    def output(self):
        return (self.run / "sandbox/.logs/a/0/stdout").read_text()

    def processor(self):
        """Seconds that it has had of a processor."""
        stat = SLICE / f"thermos-{self.name}.scope/cpu.stat"
        return int(stat.read_text().split()[1]) / 1e6 if stat.exists() else 0


def until(condition, limit=200):
    end = time.monotonic() + limit
    while not condition() and time.monotonic() < end:
        time.sleep(0.2)


# One more hierarchy of cgroups, as some programs make one.
OTHER = Path("/run/other")
OTHER.mkdir()
subprocess.run(["mount", "-t", "cgroup", "-o", "none,name=other", "none", OTHER], check=True)
# Memory: a shell that lives on after its child was ended, and a daemon.
calm = Started("calm", "cat /proc/self/oom_score_adj /proc/self/cgroup; until [ -e enough ]; do sleep 1; done", 32)
hog = Started("hog", "setsid sleep 600 & python3 -c 'b = bytearray(200 << 20)'; sleep 600", 64)
hog_end = hog.end()
# What `task top` shows: a full file cache does not count, and a tmpfs does, until the kernel kills.
STEP = "touch {0}; until [ -e after-{0} ]; do sleep 1; done; "
script = (
    "head -c 120M /dev/zero >/var/tmp/cached; sync; cat /var/tmp/cached /var/tmp/cached >/dev/null; " + STEP.format(0)
)
script += "head -c 50M /dev/zero >/dev/shm/kept; " + STEP.format(1) + "head -c 50M /dev/zero >>/dev/shm/kept; sleep 600"
grower, sizes = Started("grower", script, 64), []
for step in range(2):
    until((grower.run / f"sandbox/{step}").exists)
    sizes.append(read_cgroup(grower.run, "grower", None))
    print(sizes[-1], "memory.current:", (SLICE / "thermos-grower.scope/memory.current").read_text(), flush=True)
    (grower.run / f"sandbox/after-{step}").touch()
grower_end = grower.end()
cached, kept = (figures["memory_bytes"] >> 20 for figures in sizes)
# Processes: one that starts others until it is refused one.
crowd = Started("crowd", "for n in {1..90}; do (exec sleep 600) & done; wait -n", 64, flags=["--max-threads=60"])
crowd_end = crowd.end()
(calm.run / "sandbox/enough").touch()
calm_end = calm.end()
# Processors: two that want all there are get them as they have reserved them.
busy = "for n in 1 2; do while :; do :; done & done; touch busy; wait"
small, large = Started("small", busy, 32, 0.25), Started("large", busy, 32, 1)
until(lambda: all((task.run / "sandbox/busy").exists() for task in (small, large)))
before = small.processor(), large.processor()
until(lambda: small.processor() + large.processor() > sum(before) + 30)
share = (large.processor() - before[1]) / (small.processor() - before[0])
for task in (small, large):
    task.agent.kill()
for task in (small, large):
    task.end()
# One that is alone, and has a quota.
capped = Started("capped", busy, 32, 0.5, ["--cpu-quota"])
until((capped.run / "sandbox/busy").exists)
used, since = capped.processor(), time.monotonic()
time.sleep(10)
part = (capped.processor() - used) / (time.monotonic() - since)
capped.agent.kill()
capped.end()
until(lambda: not [*SLICE.glob("*.scope")])  # systemd removes them soon

adjusted, *groups = calm.output().split()
expected = {
    "hog": (
        (hog_end[0], hog_end[1].partition(" Files in /tmp")[0]),
        ("TASK_FAILED", "The task used more than 64 MB of memory."),
    ),
    "the memory shown": (
        (cached < 32, 45 < kept - cached < 55, sizes[1]["memory_limit_bytes"] >> 20),
        (True, True, 96),
    ),
    "beyond it": (grower_end[1].startswith("The task used more than 64 MB"), True),
    "crowd": (crowd_end[0], "TASK_FAILED"),
    "why": ("reached its limit of 60 threads" in crowd_end[1], True),
    "their neighbour": (calm_end, ("TASK_FINISHED", "Task finished.")),
    "the neighbour's cgroups": (groups, ["1:name=other:/", "0::/mesos.slice/thermos-calm.scope"]),
    "who is ended first": (adjusted, "0"),
    "more of the processors for who reserved more": (share > 2, True),
    "half a processor": (0 < part < 0.6, True),
    "scopes that are left": ([*SLICE.glob("*.scope")], []),
}
wrong = {name: pair for name, pair in expected.items() if pair[0] != pair[1]}
logs = "".join((task.run / "log").read_text() for task in (hog, crowd, small))
print(f"the larger share of the processors was {share:.1f} times the other; a quota of 0.5 gave {part:.2f}", flush=True)
print(f"WRONG: {wrong}\n{crowd_end}\n{logs}" if wrong else "LIMITS HOLD", flush=True)
