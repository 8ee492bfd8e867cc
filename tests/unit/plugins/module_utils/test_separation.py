# SPDX-License-Identifier: GPL-3.0-or-later
"""The trial of a task's mounts, with the real programs and this computer's kernel."""

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles
from ansible_collections.aurora.cluster.plugins.module_utils._separation import find_obstacle


def machine(propagation, *before):
    """Return how to run a command with mounts of its own. It also checks that the command leaves them as they are."""
    script = f'mount --make-r{propagation} /; was=$(cat /proc/mounts); "$@" || exit; [ "$was" = "$(cat /proc/mounts)" ]'

    def run(command):
        words = ["unshare", "--mount", "sh", "-c", script, "sh", *before, *command]
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout, done.stderr

    return run


@pytest.mark.system
def test_only_a_machine_with_shared_mounts_and_the_right_to_mount_passes():
    assert find_obstacle(machine("shared")) == ""
    assert "mount --make-rshared /" in find_obstacle(machine("private"))
    refusal = find_obstacle(machine("shared", "setpriv", "--bounding-set=-sys_admin"))
    assert "(unshare: " in refusal
    assert "mesos_slave_separate_roles to false" in refusal
    assert "lacks CAP_SYS_PTRACE" in find_obstacle(machine("shared", "setpriv", "--bounding-set=-sys_ptrace"))


def test_the_trial_runs_only_if_tasks_are_to_be_separated():
    def refuse(_command):
        return 32, "", "mount: /proc: bad option.\n  see dmesg"

    assert _job_roles.find_obstacles(refuse, [_job_roles.ROLES]) == []
    [error] = _job_roles.find_obstacles(refuse, [_job_roles.ROLES, _job_roles.SEPARATED])
    assert "(mount: /proc: bad option.)" in error
