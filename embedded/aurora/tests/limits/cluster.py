# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs in the emulated machine, with a real scheduler, master and agent: roles are apart, and a task ends if it outgrows its memory."""

import json
import subprocess
from itertools import pairwise
from pathlib import Path

import pytest
from conftest import Cluster, get, named, until

SLICE = Path("/sys/fs/cgroup/mesos.slice")
ROLE = "example/www-data/prod"
JOBS = """
def job(name, command):
    task = Task(processes=[Process(name='a', cmdline=command)], resources=Resources(cpu=0.5, ram=64*MB, disk=16*MB))
    return Job(cluster='example', role='www-data', environment='prod', name=name, task=task)

jobs = [
    job('calm', 'while cut -d. -f1 /proc/uptime; do sleep 0.2; done'),
    job('hog', '''setsid sleep 601 & until [ -e /run/grow ]; do sleep 0.2; done; python3 -c 'b = bytearray(200 << 20)'; sleep 602'''),
]
"""
DECLARED = {"shop": 2001, "blog": 2002}
# Each task searches whenever /run/ROUND appears. The one of shop has the secret.
SEARCHERS = """
HIDE = 'for d in /tmp /var/tmp /dev/shm; do echo marked-secret >$d/shop; done; (exec -a marked-secret sleep 3600) & '
LOOP = 'for r in first second; do until [ -e /run/$r ]; do sleep 1; done; bash /srv/search >new; mv new $r; done; sleep 3600'

def job(role, command):
    task = Task(processes=[Process(name='a', cmdline=command)], resources=Resources(cpu=0.5, ram=64*MB, disk=16*MB))
    return Job(cluster='example', role=role, environment='prod', name='search', task=task)

jobs = [job('shop', HIDE + LOOP), job('blog', LOOP), job('www-data', LOOP)]
"""
# It prints where it finds the secret, and which of the test's mounts it has.
SEARCH = """
found() { grep -a 'marked-secre[t]' >/dev/null && echo "$1"; }
cat /proc/[0-9]*/cmdline | found proc
systemctl status --full --no-pager mesos.slice | found systemd
for d in /tmp /var/tmp /dev/shm; do found $d <$d/shop; done
grep -o '/run/[a-z]*-disk' /proc/mounts
"""


class Machine(Cluster):
    """Its agent is a unit with the settings that the role mesos_slave gives it."""

    def spawn(self, name, *command, **environment):
        unit = ["systemd-run", "--unit=mesos-agent", "--property=Delegate=yes", "--property=KillMode=process"]
        return super().spawn(name, *(unit if name == "agent" else []), *command, **environment)

    def states(self):
        """(id, state) of the running task of each job, by the job's name."""
        found = {name: self.tasks(f"{ROLE}/{name}") for name in ("calm", "hog")}
        return {name: (t["assignedTask"]["taskId"], t["status"]) for name, tasks in found.items() for t in tasks}

    def create(self, job, text):
        (self.base / "jobs.aurora").write_text(text)
        code, out, err = self.aurora("job", "create", job, "jobs.aurora")
        assert code == 0, out + err

    def start_searcher(self, role):
        """Return its sandbox."""
        self.create(f"example/{role}/prod/search", SEARCHERS)
        output = f"agent/slaves/*/frameworks/*/executors/thermos-*{role}-prod-search-*/runs/latest/sandbox/.logs/a/0"
        return until(f"{role} runs", lambda: [*self.base.glob(output)], 200)[0].parents[2]


def scopes():
    return {path.name for path in SLICE.glob("*.scope")}


def shell(script):
    subprocess.run(["sh", "-ec", script], check=True)


def declare_roles():
    """As the role mesos_slave does."""
    directory = Path("/etc/aurora-cluster/job-roles")
    for name, uid in DECLARED.items():
        shell(f"useradd --uid {uid} {name}")
        (directory / "secrets" / name).mkdir(parents=True)
    roles = {name: {"uid": uid, "directories": []} for name, uid in DECLARED.items()}
    (directory / "roles.json").write_text(json.dumps(roles))
    (directory / "separated").touch()


def search(round_name, sandboxes):
    """Return what the task of each role finds."""
    Path("/run", round_name).touch()
    until("all have searched", lambda: all((path / round_name).exists() for path in sandboxes.values()), 200)
    return {role: (path / round_name).read_text().split() for role, path in sandboxes.items()}


@pytest.fixture(scope="module")
def machine():
    declare_roles()
    base = Path("/srv/cluster")
    base.mkdir()
    machine = Machine(base, Path("/"))
    machine.start_zookeeper()
    machine.start_master()
    machine.start_agent(more=["--isolation=posix/cpu,posix/mem", "--executor_registration_timeout=3mins"])
    machine.write_clusters()
    url = machine.start_scheduler("scheduler", "127.0.0.11", zk_session_timeout="30secs")
    until("the scheduler leads", lambda: get(f"{url}/leaderhealth")[0] == 200, 200)
    return machine


def test_roles_are_apart(machine):
    Path("/srv/search").write_text(SEARCH)
    shell("mount --mkdir -t tmpfs tmpfs /run/early-disk")
    sandboxes = {role: machine.start_searcher(role) for role in DECLARED}
    until("shop has its secret", lambda: named("marked-secret 3600"), 200)
    own = ["proc", "/tmp", "/var/tmp", "/dev/shm"]
    assert search("first", sandboxes) == {"shop": [*own, "/run/early-disk"], "blog": ["/run/early-disk"]}

    # Outside of tasks nothing is hidden. That also shows that the search works.
    outside = subprocess.run(["bash", "/srv/search"], user="blog", capture_output=True, text=True, check=False)
    assert outside.stdout.split() == ["proc", "systemd", "/run/early-disk"], outside.stderr

    # The same tasks after the agent's restart, and a new one of a role that is not declared.
    before = scopes()
    shell("umount /run/early-disk; mount --mkdir -t tmpfs tmpfs /run/late-disk; systemctl restart mesos-agent")
    sandboxes["www-data"] = machine.start_searcher("www-data")
    late = ["/run/late-disk"]
    assert search("second", sandboxes) == {"shop": [*own, *late], "blog": late, "www-data": late}
    assert before < scopes()

    for role in sandboxes:
        assert machine.aurora("job", "killall", f"example/{role}/prod/search")[0] == 0
    until("nothing is left", lambda: not scopes() and not named("marked-secret"))
    print("\nThe roles are apart, also after a restart of the agent.")


def test_task_that_outgrows_its_memory_ends_alone(machine):
    for name in ("calm", "hog"):
        machine.create(f"{ROLE}/{name}", JOBS)
    until("both run", lambda: [state for _id, state in machine.states().values()] == ["RUNNING"] * 2, 200)
    before = machine.states()
    assert scopes() == {f"thermos-{task_id}.scope" for task_id, _state in before.values()}

    # Their limits are not the agent's, which may restart.
    subprocess.run(["systemctl", "restart", "mesos-agent"], check=True)
    Path("/run/grow").touch()
    until("the hog has ended", lambda: "hog" not in machine.states(), 200)
    (hog,) = machine.tasks(f"{ROLE}/hog", "inactive")
    last = hog["taskEvents"][-1]
    assert last["status"] == "FAILED"
    assert last["message"].startswith("The task used more than 64 MB of memory.")

    # Nothing of it is left, and its neighbour goes on.
    until("its scope is gone", lambda: scopes() == {f"thermos-{before['calm'][0]}.scope"})
    assert named("sleep 60") == []
    assert machine.states() == {"calm": before["calm"]}
    seconds = [int(line) for line in machine.sandbox(before["calm"][0], "sandbox/.logs/a/0/stdout").split()]
    pause = max(later - earlier for earlier, later in pairwise(seconds))
    assert pause <= 2
    assert machine.aurora("job", "killall", f"{ROLE}/calm")[0] == 0
    until("nothing is left", lambda: not scopes() and not named("MESOS_SANDBOX=", "environ"))
    print(f"\n{last['message']} Its neighbour went on, with no pause of more than {pause} s.")
