# SPDX-License-Identifier: GPL-3.0-or-later
"""What tools/container.sh asks of Docker or Podman; a program that notes its arguments stands in for them."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
ENGINE = """#!/bin/sh
echo "$*" >>"$(dirname "$0")/asked"
case "$*" in
  *.Host.*) [ -z "${DOCKER:-}" ] && echo "${ROOTLESS:-false}" ;;
  *.SecurityOptions*) echo "[$DOCKER]" ;;
  *PortBindings*) grep '^run ' "$(dirname "$0")/asked" | tail -n 1 | sed -E 's|:([0-9]+) |:\\1/tcp |g' ;;
  run*:"${TAKEN:-0}":*) echo "listen tcp4 127.0.0.1:$TAKEN: bind: address already in use" >&2 && exit 125 ;;
  "container inspect"* | "volume inspect"*) [ -n "$THERE" ] ;;
esac
"""


@pytest.fixture
def run(tmp_path):
    """Run the script with this engine, and return its status, what it prints, and what the engine was asked."""

    def run(*arguments: str, **environment: str) -> tuple[int, str, list[str]]:
        engine, asked = tmp_path / "engine", tmp_path / "asked"
        engine.write_text(ENGINE)
        engine.chmod(0o755)
        asked.write_text("")
        done = subprocess.run(
            [ROOT / "tools/container.sh", *arguments],
            check=False,
            capture_output=True,
            text=True,
            env={"PATH": os.environ["PATH"], "CONTAINER_ENGINE": str(engine), "THERE": "", **environment},
        )
        return done.returncode, done.stdout + done.stderr, asked.read_text().splitlines()

    return run


def test_a_container_is_made_once_with_its_pages_at_localhost_alone(run):
    status, said, asked = run("up", AURORA="0.25.0", CONTAINER_OPTIONS="--env a=b")
    assert status == 0, said
    [made] = [line for line in asked if line.startswith("run ")]
    assert made.count("--publish 127.0.0.1:") == made.count("--publish") == 5
    assert "--privileged" in made
    assert "--env a=b docker.io/library/debian:12 sleep infinity" in made
    assert asked[-1] == "exec --env AURORA=0.25.0 aurora-cluster /checkout/tools/container.sh inside 18080 devtools1 80"
    assert not [line for line in run("up", THERE="yes")[2] if line.startswith("run ")]


def test_only_the_balancers_port_may_be_taken(run):
    status, said, asked = run("up", TAKEN="18080")
    assert (status, said) == (0, "container: port 18080 is taken, so the balancer is not published\n")
    assert [line.count("--publish") for line in asked if line.startswith("run ")] == [5, 4]
    assert asked[-1].endswith("container.sh inside")
    status, said, asked = run("up", TAKEN="5050")
    assert (status, "127.0.0.1:5050: bind" in said) == (1, True)
    assert not [line for line in asked if line.startswith(("rm ", "exec "))]


def test_nothing_is_left_and_nothing_is_removed_twice(run):
    assert run("down", THERE="yes")[2][-3:] == [
        "rm --force aurora-cluster",
        "volume inspect aurora-cluster",
        "volume rm aurora-cluster",
    ]
    status, _said, asked = run("down")
    assert status == 0
    assert not [line for line in asked if " rm " in f" {line} "]


def test_docker_as_root_is_accepted(run):
    assert run("up", DOCKER="name=seccomp,profile=builtin name=cgroupns")[0] == 0


def test_down_removes_only_cgroups_without_processes(tmp_path):
    trees = tmp_path / "cgroup"
    for group in ("aurora/one/a", "blue/one"):
        (trees / "cpu/aurora-cluster" / group).mkdir(parents=True)
    (trees / "aurora-cluster/aurora/one/a").mkdir(parents=True)
    (trees / "memory/aurora-cluster/aurora/one/a").mkdir(parents=True)
    (trees / "memory/aurora-cluster/aurora/one/cgroup.procs").write_text("17\n")
    script = f"mount --bind {trees} /sys/fs/cgroup && CONTAINER_ENGINE=true {ROOT}/tools/container.sh down"
    subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c", script], check=True)
    assert sorted(str(path.relative_to(trees)) for path in trees.glob("**/one")) == [
        "cpu/aurora-cluster/blue/one",
        "memory/aurora-cluster/aurora/one",
    ]
    assert (trees / "memory/aurora-cluster/aurora/one/a").is_dir()
    assert not (trees / "aurora-cluster").exists()


@pytest.mark.parametrize("engine", [{"ROOTLESS": "true"}, {"DOCKER": "name=seccomp,profile=builtin name=rootless"}])
def test_what_cannot_work_is_told(run, engine):
    status, said, asked = run("up", **engine)
    assert (status, said) == (1, "container: run this as root, because rootless containers cannot have machines\n")
    assert not [line for line in asked if line.startswith("run ")]
    assert run("something")[0] == 2
