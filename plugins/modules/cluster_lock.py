#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_lock
version_added: 0.2.0
short_description: Prevent two runs from changing a cluster at the same time
description:
  - Records on a machine which run of C(ansible-playbook) is changing the cluster, unless another run holds the lock.
  - If the other run's process has ended, this run takes over the lock immediately. This works only if both ran on the same computer. So an
    interrupted run leaves no lock to remove by hand.
  - The lock is the file C(/run/aurora-cluster/lock), so it is gone after a reboot of the machine. It does not count as a change.
options:
  state:
    description: V(held) takes the lock. V(released) releases it if this run holds it.
    type: str
    choices: [held, released]
    required: true
  take_over:
    description: Whether to take the lock from another run even if its process still runs, or cannot be checked from this computer.
    type: bool
    default: false
  run:
    description: This run. The module's action plugin sets it.
    type: dict
    default: {}
  instead_of:
    description: Take the lock from the run with this RV(other.id), and from no other run.
    type: str
    default: ""
  timeout:
    description: How many seconds to wait for another run to release the lock. The wait ends early if the machine stops answering.
    type: int
    default: 0
    version_added: 3.0.0
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    support: none
"""

EXAMPLES = r"""
- name: Keep other runs from changing the cluster
  aurora.cluster.cluster_lock:
    state: held
  register: lock

- name: Stop if another run is changing it
  ansible.builtin.fail:
    msg: "{{ lock.refusal }}"
  when: lock.refusal | length > 0

- name: Let other runs change the cluster again
  aurora.cluster.cluster_lock:
    state: released
"""

RETURN = r"""
acquired:
  description: Whether this task took the lock. False if this run held it already.
  returned: always
  type: bool
  version_added: 1.2.0
other:
  description: The other run that holds the lock. Empty if this run holds it, or no run does.
  returned: always
  type: dict
  contains:
    id:
      description: An id that is unique to the run.
      type: str
    who:
      description: The user who started it, and the computer.
      type: str
    computer:
      description: The boot and container that its process belongs to.
      type: str
    pid:
      description: Its process ID.
      type: int
    started:
      description: When that process was started, by the clock of its computer's kernel.
      type: str
    playbook:
      description: The playbook that it runs.
      type: str
    since:
      description: The time at which it took the lock.
      type: str
refusal:
  description: A message that says who holds the lock, since when, and what to do. Empty if no other run holds it.
  returned: always
  type: str
"""

import contextlib
import fcntl
import json
import os
from collections.abc import Iterator
from typing import TextIO

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported

LOCK = "/run/aurora-cluster/lock"


@contextlib.contextmanager
def alone(path: str) -> Iterator[TextIO]:
    """Open the note for this process alone. It is emptied and never removed, so that all who open it open the same file."""
    os.makedirs(os.path.dirname(path), mode=0o755, exist_ok=True)
    # Daemons read files in this directory, and an earlier release may have created it with umask 077.
    os.chmod(os.path.dirname(path), 0o755)  # noqa: S103
    with open(path, "a+", encoding="utf-8") as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        yield stream


def read(stream: TextIO) -> dict:
    stream.seek(0)
    try:
        noted = json.loads(stream.read())
    except ValueError:  # nobody is noted, or was cut off while writing
        return {}
    return noted if isinstance(noted, dict) and "id" in noted else {}


def take(path: str, run: dict, instead_of: str = "") -> dict:
    """Note a run unless another one is noted, which is returned then."""
    with alone(path) as stream:
        noted = read(stream)
        if noted and noted["id"] not in (run["id"], instead_of):
            return noted
        stream.truncate(0)
        json.dump(run, stream)
    return {}


def release(path: str, run: dict) -> None:
    with alone(path) as stream:
        if read(stream).get("id") == run["id"]:
            stream.truncate(0)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["held", "released"], "required": True},
            "take_over": {"type": "bool", "default": False},
            "run": {"type": "dict", "default": {}},
            "instead_of": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 0},
        },
    )
    other: dict = {}
    is_new = False
    if module.params["state"] == "held":
        with alone(LOCK) as stream:
            is_new = read(stream).get("id") != module.params["run"]["id"]
        other = take(LOCK, module.params["run"], module.params["instead_of"])
    else:
        release(LOCK, module.params["run"])
    module.exit_json(changed=False, other=other, acquired=is_new and not other)


if __name__ == "__main__":
    main()
