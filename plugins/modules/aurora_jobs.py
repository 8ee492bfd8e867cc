#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_jobs
version_added: 0.4.0
short_description: Make the jobs of a cluster match a directory of job files
description:
  - Copies job files from the controller to a machine with this collection's clients, compares them with the cluster, and shows a plan on the
    terminal. Then it creates the missing jobs, updates the services that differ, and waits for each of them.
  - The last run of each one-off job is recorded in ZooKeeper, so that the job does not run again when the scheduler has forgotten it.
    In a secured cluster, this needs root on a machine of the group C(devtools). Other users get a note, and no record.
  - Job files are programs. The clients run them as O(user).
  - Changes that have begun continue in the cluster without the module. If it is interrupted, the next run continues to follow the same updates.
  - The playbook C(jobs) uses it. M(aurora.cluster.aurora_job) does the same for one job.
options:
  src:
    description:
      - Directories and files on the controller. The job files of a directory are all files that end with C(.aurora), also in its subdirectories.
        The other files are copied too, and so are files elsewhere that a job file asks for by a relative path, if the same git
        repository tracks them or O(may_read) names them. Any other file stops the module before any change.
      - A job file that is a broken link, or a directory that cannot be read, stops the module before any change.
      - A file that ends with C(.json) is read like C(aurora job create --read-json), but only if it is listed here explicitly.
    type: list
    elements: path
    required: true
  may_read:
    description: Further directories and files on the controller that job files may read. The cluster's secrets are never copied.
    type: list
    elements: path
    default: []
    version_added: 1.1.0
  cluster:
    description: The name of the cluster. Jobs of other clusters are left out.
    type: str
    required: true
  bind:
    description: Values for the variables of all job files, like C(--bind).
    type: dict
    default: {}
  environment:
    description: Environment variables for the job files. They get none from the controller.
    type: dict
    default: {}
    version_added: 1.0.0
  limits:
    description:
      - The flags C(max_tasks_per_job) and C(max_update_instance_failures) of the scheduler, if they are not the defaults.
        The scheduler does not report them.
    type: dict
    default: {}
    version_added: 1.0.0
  only:
    description:
      - Only these jobs, written as C(ROLE), C(ROLE/ENV) or C(ROLE/ENV/NAME). The parts may be shell patterns. All by default.
      - The cluster's name may stand in front. A key that matches no job is an error.
    type: list
    elements: str
    default: []
  raise_quotas:
    description: Whether job files may raise the quota of a role that O(only) selects. Without O(only), they always may.
    type: bool
    default: false
    version_added: 1.1.0
  remove:
    description:
      - Kill jobs under these keys if no file defines them. By default, no jobs are killed.
      - Jobs are killed only when the selected jobs of the files run or have finished, and none has failed or is refused.
      - The records of one-off jobs under these keys are deleted too, if no file defines the jobs.
    type: list
    elements: str
    default: []
  at_once:
    description: How many services to update at the same time.
    type: int
    default: 1
  keep_going:
    description: Whether to continue the other jobs after a job has failed.
    type: bool
    default: false
  partly:
    description: Whether to change the other jobs if the scheduler refuses some. Otherwise nothing is changed.
    type: bool
    default: false
  pending_timeout:
    description:
      - Roll an update back if one of its new tasks stays PENDING for so many seconds. V(0) means never.
      - For updates, it is added to O(timeout).
    type: int
    default: 0
    version_added: 1.2.0
  timeout:
    description: Seconds without any progress after which a job counts as failed. The C(watch_secs) of an update are added.
    type: int
    default: 300
  plan_file:
    description: Where to write the plan as JSON, on the controller, also in check mode.
    type: path
  user:
    description: The user on the machine that runs the job files, if the module runs as root.
    type: str
    default: nobody
  client:
    description: The path of Aurora's client on the machine, or its name if it is in the search path.
    type: str
    default: aurora
  step:
    description: For internal use by the module's action plugin. Leave it out.
    type: dict
extends_documentation_fragment:
  - ansible.builtin.action_common_attributes.flow
  - aurora.cluster.common
attributes:
  action:
    support: full
  async:
    support: none
  bypass_host_loop:
    support: none
  diff_mode:
    support: none
    details: The plan always shows what differs.
notes:
  - Hooks of job files do not run.
"""

EXAMPLES = r"""
- name: Make the jobs match the files
  aurora.cluster.aurora_jobs:
    src: [~/jobs]
    cluster: example
    bind: {version: 1.4.2}
    remove: [www-data/prod]
  become: true # the login for the scheduler of a secured cluster is root's
"""

RETURN = r"""
plan:
  description: A row for each job and quota.
  returned: success
  type: list
  elements: dict
  contains:
    key:
      description: The job, as C(ROLE/ENV/NAME), or the role of a quota.
      type: str
    kind:
      description: V(service), V(job), V(cron) or V(quota).
      type: str
    state:
      description:
        - V(same), V(create), V(update), V(remove), V(left) for a running job that no file defines and for a quota that may not rise,
          or V(refused) for a job that this scheduler rejects.
      type: str
    why:
      description: The reason.
      type: str
    change:
      description: The lines that differ, with C(-) and C(+).
      type: str
    failed:
      description: Whether a job that ends has already run with these settings, and failed.
      type: bool
      version_added: 1.0.0
    file:
      description: The file that defines it.
      type: str
    notes:
      description: Settings that probably do not have the effect that their author expects.
      type: list
      elements: str
notes:
  description: Notes on the files, such as environment variables that they asked for and did not get.
  returned: success
  type: list
  elements: str
  version_added: 1.0.0
differs:
  description: Whether the plan had jobs or quotas to create, update or remove, refused ones, or failed jobs.
  returned: success
  type: bool
results:
  description: The result of each row that was to change, with its V(status) and a message in V(said).
  returned: when something was changed
  type: dict
"""

import json
import os
import pwd
import shutil
import tempfile
import zipfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.stderr import read_stderr
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.users import find_missing_users
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import credentials
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import UNFINISHED
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import use_root_home

PYTHON = "/usr/bin/python3"  # as the clients begin
WANTED = "aurora/client/deploy/isolation.py"  # in the client's archive
PASSED = ("AURORA_CONFIG_ROOT", "http_proxy", "https_proxy", "no_proxy")
SECONDS = 5  # until the terminal is told again how far it is


class Client:
    """Programs of the client's archive that `aurora` does not offer."""

    def __init__(self, module: AnsibleModule) -> None:
        self.module, program = module, module.get_bin_path(module.params["client"])
        self.path = os.path.realpath(program) if program else ""
        if not (program and zipfile.is_zipfile(self.path) and WANTED in zipfile.ZipFile(self.path).namelist()):
            module.fail_json(
                msg="Nothing has been changed. "
                f"The Aurora client {'on this machine is not from this release of aurora.cluster' if program else 'is not installed on this machine'}. "
                "Run aurora.cluster.devtools first."
            )

    def run(self, name: str, given: dict, before: list | None = None, cwd: str | None = None) -> dict:
        """Return what a program makes of what it is given. Job files read the same each time, as with `aurora`."""
        settings = {"PYTHONPATH": self.path, "PYTHONHASHSEED": "0"}
        settings.update({word: os.environ[word] for word in PASSED if word in os.environ})
        words = [f"{word}={value}" for word, value in settings.items()]
        command = [*(before or []), "env", *words, PYTHON, "-b", "-P", "-m", f"aurora.client.deploy.{name}"]
        code, out, err = self.module.run_command(command, data=json.dumps(given), cwd=cwd)
        if code:
            self.module.fail_json(msg=err.strip() or f"{name} exited with code {code}", rc=code)
        return json.loads(out)


def as_user(module: AnsibleModule) -> list[str]:
    """Return what has a command run as the ordinary user, if that is not who runs the module."""
    name = module.params["user"]
    if os.geteuid() != 0 or name == "root":
        return []
    try:
        user = pwd.getpwnam(name)
    except KeyError:
        module.fail_json(
            msg=f"Nothing has been changed. Cannot read the job files as user {name}: no such user on this machine."
        )
    return [
        module.get_bin_path("setpriv", required=True),
        f"--reuid={user.pw_uid}",
        f"--regid={user.pw_gid}",
        "--init-groups",
        "--no-new-privs",
        "--reset-env",
    ]


def find_zookeeper_login() -> str:
    """Return the login that may record one-off jobs, or "". Only root can read it, and job files never get it."""
    try:
        password = credentials().get("zookeeper", {}).get("aurora")
    except PermissionError:
        return ""
    return f"aurora:{password}" if password else ""


def read(module: AnsibleModule, client: Client, archive: str) -> dict:
    """Return what the job files of an archive say, which an ordinary user unpacks and reads."""
    before, directory = as_user(module), tempfile.mkdtemp(prefix="aurora-jobs-")
    try:
        copy = shutil.copyfile(archive, os.path.join(directory, "files.tar"))
        if before:
            for path in (copy, directory):
                shutil.chown(path, module.params["user"])
        given = {name: module.params[name] for name in ("cluster", "only")}
        return client.run("files", {**given, "archive": copy}, before, directory)
    finally:
        shutil.rmtree(directory, ignore_errors=True)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "src": {"type": "list", "elements": "path", "required": True},
            "may_read": {"type": "list", "elements": "path", "default": []},
            "cluster": {"type": "str", "required": True},
            "bind": {"type": "dict", "default": {}},
            "environment": {"type": "dict", "default": {}},
            "limits": {"type": "dict", "default": {}},
            "only": {"type": "list", "elements": "str", "default": []},
            "raise_quotas": {"type": "bool", "default": False},
            "remove": {"type": "list", "elements": "str", "default": []},
            "at_once": {"type": "int", "default": 1},
            "keep_going": {"type": "bool", "default": False},
            "partly": {"type": "bool", "default": False},
            "pending_timeout": {"type": "int", "default": 0},
            "timeout": {"type": "int", "default": 300},
            "plan_file": {"type": "path"},
            "user": {"type": "str", "default": "nobody"},
            "client": {"type": "str", "default": "aurora"},
            "step": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    if module.params["at_once"] < 1:
        module.fail_json(msg="Nothing has been changed. at_once (jobs_at_once) must be at least 1.")
    if module.params["pending_timeout"] < 0:
        module.fail_json(msg="Nothing has been changed. pending_timeout (jobs_pending_timeout) must not be negative.")
    # The records of one-off jobs may still be the backup's, so a migration could run again.
    if "archive" in (module.params["step"] or {}) and os.path.exists(UNFINISHED["restore"]):
        module.fail_json(
            msg="Nothing has been changed. A run of aurora.cluster.restore has not finished. "
            "aurora.cluster.status prints the command that finishes it."
        )
    use_root_home()
    client, step, wanted = Client(module), module.params["step"] or {}, module.params
    if "stderr" in step:
        module.exit_json(changed=False, lines=read_stderr(**step["stderr"]))
    if "users" in step:
        module.exit_json(changed=False, missing=find_missing_users(**step["users"]))
    if "id" not in step:
        given = {name: wanted[name] for name in ("cluster", "only", "raise_quotas", "remove", "limits")}
        given.update(keep=step["keep"], login=find_zookeeper_login(), check=module.check_mode)
        if "archive" not in step:
            module.exit_json(changed=False, **client.run("plan", given))
        found = read(module, client, step["archive"])
        about = {name: found.pop(name, []) for name in ("errors", "used", "listed", "packed")}
        planned = {} if about["errors"] else client.run("plan", {**given, "read": found})
        module.exit_json(changed=False, others=found["others"], **about, **planned)
    given = {name: wanted[name] for name in ("at_once", "keep_going", "timeout", "pending_timeout")}
    given["login"] = find_zookeeper_login()
    progress = client.run("apply", {**given, "keep": step["keep"], "id": step["id"], "seconds": SECONDS})
    module.exit_json(changed=True, **progress)


if __name__ == "__main__":
    main()
