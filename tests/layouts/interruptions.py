# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill a playbook on simulated machines, and do what status then prints."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import signal
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS
from layouts.cluster import crashes
from layouts.runs import CONFIRM, Run
from run_ansible import run_ansible

REPLACED = [name for name in PASSWORDS if name != "executors"]
STATE = "/var/lib/zookeeper/version-2/note"
# The simulated daemons write as root.
OWNERS = {str(Path(STATE).parent): "zookeeper", "/var/lib/mesos/master": "mesos", "/var/lib/aurora/scheduler": "aurora"}
GIVE_DATA = "; ".join(f"[ ! -e {path} ] || chown -R {user}: {path}" for path, user in OWNERS.items())


def check_success(done):
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


def check_refusal(done, words):
    assert words in " ".join(done.stdout.split()), done.stdout[-3000:] + done.stderr
    assert (done.returncode != 0, re.findall(r"changed=[1-9]", done.stdout), crashes(done.stdout)) == (True, [], [])


def play_watched(cluster, playbook, options, **environment):
    """Ansible loads the callbacks beside a playbook."""
    for host in cluster.addresses:
        cluster.run_command(host, GIVE_DATA)
    shutil.copytree(Path(__file__).with_name("callback_plugins"), cluster.home / "callback_plugins", dirs_exist_ok=True)
    (own := cluster.home / "watched.yml").write_text(json.dumps([{"import_playbook": f"aurora.cluster.{playbook}"}]))
    return cluster.machines.play(cluster.inventory, own, *options, **cluster.environment, **environment)


def list_changing_tasks(cluster, playbook, *options):
    (tasks := cluster.home / "tasks").write_text("")
    check_success(play_watched(cluster, playbook, options, CHANGING_TASKS=str(tasks)))
    return list(dict.fromkeys(tasks.read_text().splitlines()))


def kill_before(cluster, task, playbook, *options):
    done = play_watched(cluster, playbook, options, KILL_BEFORE=task)
    assert done.returncode == -signal.SIGKILL, done.stdout[-3000:] + done.stderr


def ask_status(cluster):
    """Return what status says, and the commands that it advises."""
    said = cluster.play("status", Run()).stdout
    assert crashes(said) == [], said
    return said, re.findall(r"Run: (.*)", said.partition("What to do:")[2].partition("\n\n")[0])


def run_printed(cluster, command, *more):
    """A restore asks for its confirmation."""
    words = shlex.split(command)
    words = words[words.index("ansible-playbook") :] + list(more)
    words += CONFIRM.split() if "aurora.cluster.restore" in words else []
    return run_ansible(words, cwd=cluster.home, env=cluster.machines.make_environment() | cluster.environment)


def follow_status(cluster, *playbooks):
    """Run the printed commands, which must be these playbooks. Return what status and the last command have said."""
    said, commands = ask_status(cluster)
    assert [re.search(r"aurora\.cluster\.(\w+)", command)[1] for command in commands] == list(playbooks), said
    for command in commands:
        said += check_success(run_printed(cluster, command))
    return said


def check_settled(cluster):
    said, commands = ask_status(cluster)
    assert ("example is healthy" in said, "site would make no changes" in said, commands) == (True, True, []), said
    assert "retired" not in said


def read_passwords(cluster):
    return {name: (cluster.home / ".secrets" / name).read_text() for name in PASSWORDS}


def check_rotated(cluster, old):
    """The simulated daemons check no password. They have read their files, if site would change nothing."""
    new = read_passwords(cluster)
    assert [name for name in PASSWORDS if new[name] != old[name]] == REPLACED
    patterns = shlex.join(word for name in REPLACED for word in ("-e", old[name]))
    for host in cluster.addresses:
        assert cluster.run_command(host, f"grep -rlsF {patterns} /etc/aurora-cluster /etc/default /root; :") == ""
    check_settled(cluster)


def write_state(cluster, text):
    for host in cluster.addresses:
        cluster.run_command(host, f"[ ! -d {Path(STATE).parent} ] || echo {text} >{STATE}")


def read_state(cluster):
    return {word for host in cluster.addresses for word in cluster.run_command(host, f"cat {STATE} 2>&-; :").split()}


def read_journal(cluster):
    """Return all starts and stops so far, each as `VERB UNIT MACHINE`."""
    return (cluster.machines.directory / "cluster/journal").read_text().splitlines()


def take_backup(cluster):
    """Return the options that restore the new backup."""
    write_state(cluster, "saved")
    for host in cluster.addresses:
        cluster.run_command(host, GIVE_DATA)
    check_success(cluster.play("backup", Run()))
    return "-e", f"restore_from={max(cluster.home.glob('backups/*'))}", *CONFIRM.split()
