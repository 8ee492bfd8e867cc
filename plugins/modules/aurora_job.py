#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_job
short_description: Keep a job running on an Aurora cluster
version_added: 0.2.0
description:
  - Launches, updates, restarts and kills the jobs of an Aurora cluster, like C(aurora job) and C(aurora update).
  - The module calls Aurora's client on the machine that it runs on. So it works with Apache Aurora and with the embedded scheduler.
  - C(aurora job diff) shows what would change, also in check mode. If the client rejects a job file, the module fails before it changes anything.
options:
  key:
    description: The job, as V(CLUSTER/ROLE/ENVIRONMENT/NAME).
    type: str
    required: true
  state:
    description:
      - With V(present), a job without active tasks is launched. A job with active tasks is not changed, even if it differs from the file.
        RV(differs) shows whether it does.
      - With V(updated), a job that differs from the file is also updated, by a rolling update with the C(update_config) of the file. Aurora
        updates only services.
      - With V(restarted), the active tasks of a job are replaced, one instance after another. If a new task ends within
        O(watch_secs), the restart stops and the module fails. A job without active tasks is launched.
      - With V(absent), all tasks of the job are killed.
      - A job whose tasks have all ended counts as absent, so it is launched again.
    type: str
    choices: [present, updated, restarted, absent]
    default: present
  file:
    description:
      - The job file, on the machine that the module runs on.
      - Either O(file) or O(content) is required, except with O(state=absent) and to restart a job that has active tasks.
    type: path
  content:
    description: The text of the job file. It cannot include other files.
    type: str
  directories:
    description:
      - Directories on the controller for C(Unpack) in O(content). With V(shop/app), the job file says C(Unpack("app"\)).
      - A O(file) needs no such list, because its directories are beside it on the machine.
    type: list
    elements: path
    version_added: 1.2.0
  hidden:
    description:
      - The hidden files of O(directories) that go to the machine. Give the same names as in C(hidden) of C(Unpack).
    type: list
    elements: str
    version_added: 1.3.0
  archives:
    description: Internal. The action plugin passes the packed O(directories) in it.
    type: dict
    default: {}
    version_added: 1.2.0
  bind:
    description:
      - Values for the variables of the job file, by their names.
      - A value that YAML changes, such as V(1.10) to V(1.1), is refused. Put it in quotes.
    type: dict
    default: {}
  allow_missing_results:
    description:
      - Whether to go on if the scheduler has results of only some instances of a job in C(after), because it has pruned the others.
      - A failed or active instance still stops the module. Apache's client does not have this option.
    type: bool
    default: false
    version_added: 3.0.0
  wait:
    description:
      - Whether to wait until all tasks of the job run or have finished, and until an update has ended.
      - A task must have run for 5 seconds, and after a crash for longer. A service that has already done so passes immediately.
      - The module fails if an instance fails, if an instance of a service crashes three times in a row, or if an update is rolled back.
      - When killing tasks, the module always waits for them to terminate.
    type: bool
    default: true
  wait_until:
    description: With V(finished), O(wait) lasts until a job that ends has finished, as a migration must. For a service, both values mean the same.
    type: str
    choices: [running, finished]
    default: running
    version_added: 1.2.0
  watch_secs:
    description:
      - With O(state=restarted), the seconds that each new task must keep running before the next instance is restarted.
      - By default 30, or as long as the job's health check needs to fail.
    type: int
    version_added: 1.1.0
  pending_timeout:
    description:
      - Roll an update back if one of its new tasks stays PENDING for so many seconds. V(0) means never.
      - It needs O(wait), and is added to O(timeout).
    type: int
    default: 0
    version_added: 1.2.0
  timeout:
    description:
      - The time limit in seconds for the whole module. After that, it fails.
      - The time that a restart watches its tasks does not count. Nor does the watch of an update, if the health check has made it longer.
      - Changes that have begun continue in the cluster. Only a restart stops, because the client controls it.
    type: int
    default: 300
  client:
    description: The path of Aurora's client, or its name if it is in the search path.
    type: str
    default: aurora
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: If the client is not installed yet, or no scheduler answers, a job counts as not launched yet.
  diff_mode:
    support: full
    details: The diff is the output of C(aurora job diff).
  platform:
    platforms: posix
notes:
  - A job with a C(cron_schedule) is refused. Use C(aurora cron schedule) or the playbook C(aurora.cluster.jobs).
"""

EXAMPLES = r"""
- name: Launch Hello World
  aurora.cluster.aurora_job:
    key: example/www-data/prod/hello
    file: /etc/aurora/jobs/hello_world.aurora

- name: Roll out another version, and wait up to 20 minutes for it
  aurora.cluster.aurora_job:
    key: example/www-data/prod/shop
    file: /etc/aurora/jobs/shop.aurora
    bind:
      version: 1.4.2
    state: updated
    timeout: 1200

- name: Run a job that is declared in the playbook
  aurora.cluster.aurora_job:
    key: example/www-data/test/greeting
    content: |
      jobs = [
        Service(
          cluster='example', role='www-data', environment='test', name='greeting', instances=2,
          task=SimpleTask('greeting', 'while true; do echo "{{ '{{greeting}}' }}"; sleep 10; done'),
        )
      ]
    bind:
      greeting: hello
  register: job

- name: Show where the job's tasks run
  ansible.builtin.debug:
    msg: "{{ job.tasks | map(attribute='host') | unique }}"

- name: Kill the job
  aurora.cluster.aurora_job:
    key: example/www-data/test/greeting
    state: absent
"""

RETURN = r"""
tasks:
  description:
    - The active tasks of the job, in the order of their instances. If all tasks have ended, the last task of each instance.
    - In check mode, the current tasks.
  returned: always
  type: list
  elements: dict
  contains:
    id:
      description: The task's id. The observer on its agent shows the task under this id.
      type: str
    instance:
      description: The instance number.
      type: int
    status:
      description: Its state, such as V(RUNNING).
      type: str
    host:
      description: The host name of its agent. Empty until an agent is chosen.
      type: str
    ports:
      description: Its ports, by name.
      type: dict
    message:
      description: The scheduler's last message about it, such as the reason why it failed or waits for an agent.
      type: str
  sample:
    - id: www-data-prod-hello-0-6d5f2d0c-9f1e-4a52-9f5e-0a1e6b8f6f55
      instance: 0
      status: RUNNING
      host: agent1
      ports: {http: 31000}
      message: ""
differs:
  description: Whether the job in the cluster differed from the file when the module began.
  returned: when O(file) or O(content) is given
  type: bool
update_id:
  description: The update that was started.
  returned: when an update was started
  type: str
"""

import json
import math
import os
import re
import tempfile
import time
from typing import NoReturn

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import starts
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.described import describe, latest, summary
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import use_root_home
from ansible_collections.aurora.cluster.plugins.module_utils._packing import CONTENT_FILE, extract_archives

NETWORK = 7  # the client's code for a scheduler that cannot be found
BAD_ENDS = (4, 20)  # its codes for an update that has ended without success
LATE = 124  # of timeout(1)
LEAN = "--without-executor-data"  # of `job status`, since 3.0.0
BAD_OPTION = (2, 6)  # the codes of Apache's client and of ours
# No exit code and no JSON reports these three things.
INSTANCES = re.compile(r"^\s*(add|remove|update|not change) instances:", re.MULTILINE)  # both clients' `job diff`
STOPPED = "Restart failures threshold reached"  # Apache's client says this, and then exits with 0
LONG_WATCH = re.compile(r"Watching up to (\d+) instances for (\d+) s")  # in what `aurora update start` says
ONE_JOB = re.compile(r"\s*[^/\s*?\[]+\s*(/\s*[^/\s*?\[]+\s*){3}")
CHANGING = {("job", "create"), ("job", "killall"), ("job", "restart"), ("update", "start")}
LONGEST_PAUSE = 5  # seconds by which the client may notice the end of a watch late
USUAL_WATCH = 30  # seconds of the client's default
INTERNAL = ("began", "ended", "service", "watch")  # what is known of a task and not returned


class Job:
    def __init__(self, module: AnsibleModule, client: str) -> None:
        self.module, self.key, self.client = module, module.params["key"].strip(), client
        self.end = time.monotonic() + module.params["timeout"]
        self.timeout = module.get_bin_path("timeout", required=True)
        self.file = module.params["file"]
        self.earlier: set[str] = set()  # ids of tasks that ended before the job was launched
        self.waits_for = ""  # what the job's tasks were last seen to do, while it is waited for
        self.changed = False  # whether a command that changes the job was accepted, or is still at work
        self.must_finish = module.params["wait_until"] == "finished"
        self.updating = False  # whether an update is waited for
        self.complaint = ""  # the standard error of the client's last command
        self.lean = True  # whether the client may know the option LEAN
        self.found: list[dict] | None = None  # the last look at the tasks, until the module changes or waits for them

    def aurora(self, *arguments: str, accept: tuple = (0,)) -> tuple[int, str]:
        """The client's code and output. It is ended when the module's time is over."""
        left = self.end - time.monotonic()
        code, out, err = LATE, "", ""
        if left > 0:
            code, out, err = self.module.run_command([self.timeout, f"{left:.1f}", self.client, *arguments])
            if arguments[:2] in CHANGING:
                self.changed, self.found = self.changed or code in (0, LATE), None
        self.complaint = err.strip()
        for warning in re.findall(r"(?m)^WARNING: (.*)", err):
            self.module.warn(f"{self.key}: {warning}")
        command = " ".join(["aurora", *arguments])
        if code == LATE:
            late = f"within {self.module.params['timeout']} s"
            known = f"the job did not {'finish' if self.must_finish else 'start running'} {late}: {self.waits_for}"
            undo = f". The update goes on. To undo it, run `aurora update rollback {self.key}`" if self.updating else ""
            self.fail(known if self.waits_for else f"{command} did not finish {late}{undo}")
        if code in BAD_OPTION and LEAN in arguments and LEAN in err:
            self.lean = False
            return self.aurora(*(word for word in arguments if word != LEAN), accept=accept)
        if code not in accept:
            if self.module.params["content"] and "UnpackError" in err:
                err += "Unpack sees only the controller's directories and hidden files in the options directories and hidden"
            self.fail(
                f"{command} failed with exit code {code}: {(err or out).strip()}", rc=code, stdout=out, stderr=err
            )
        return code, out

    def fail(self, message: str, **more) -> NoReturn:
        self.module.fail_json(msg=f"{self.key}: {message}", changed=self.changed, **more)

    def with_file(self, *verb: str, accept: tuple = (0,)) -> tuple[int, str]:
        bindings = [f"{name}={value}" for name, value in self.module.params["bind"].items()]
        options = [word for binding in bindings for word in ("--bind", binding)]
        if self.module.params["allow_missing_results"] and verb[:2] in CHANGING:
            options.append("--allow-missing-results")
        return self.aurora(*verb, self.key, self.file, *options, accept=accept)

    def fetch(self) -> list[dict]:
        """All tasks, as the client prints them."""
        if self.found is None:
            accept, options = (0, NETWORK) if self.module.check_mode else (0,), [LEAN] if self.lean else []
            code, out = self.aurora("job", "status", "--write-json", self.key, *options, accept=accept)
            jobs = json.loads(out) if code == 0 else {}
            jobs = jobs if isinstance(jobs, list) else []  # {"error": "No matching jobs found"}
            self.found = [task for job in jobs for task in job["active"] + job["inactive"]]
        return self.found

    def split(self, found: list[dict]) -> tuple[list[dict], list[dict]]:
        """(active tasks, the last of the ended ones of each instance), without those of earlier launches."""
        tasks = [*map(describe, found)]
        active = [task for task in tasks if task["status"] not in starts.ENDED]
        ended = latest([task for task in tasks if task["status"] in starts.ENDED])
        ended = [task for task in ended if task["id"] not in self.earlier]
        return sorted(active, key=lambda task: task["instance"]), ended

    def has_changes(self, diff: str) -> bool:
        """Whether the output of `aurora job diff` has a change. That of a cron job names no instances."""
        if not (verbs := INSTANCES.findall(diff)):
            job = self.with_file("job", "inspect", "--write-json")[1].splitlines()[-1]  # a job file may print too
            if json.loads(job).get("cron_schedule"):
                self.fail("the job has a cron_schedule. Use `aurora cron schedule` or the playbook aurora.cluster.jobs")
            self.fail(f"cannot tell whether the job differs, because `aurora job diff` names no instances: {diff}")
        return any(verb != "not change" for verb in verbs)

    def list_updates(self) -> dict[str, str]:
        """The status of each update of the job, by its id."""
        out = self.aurora("update", "list", "--write-json", self.key)[1]
        return {update["id"]: update["status"] for update in json.loads(out)}

    def update(self) -> str | None:
        """Start an update and wait for its end. Its id, or None where there was nothing to do after all."""
        before = self.list_updates()
        self.with_file("update", "start")
        if long := LONG_WATCH.search(self.complaint):
            self.end += int(long[1]) * int(long[2])
        self.updating, updates = True, self.list_updates()
        name = next((name for name in updates if name not in before), None)
        if not name or not self.module.params["wait"]:
            self.updating = False
            return name
        if limit := self.module.params["pending_timeout"]:
            self.end += limit
            self.aurora("update", "wait", self.key, name, f"--pending-timeout={limit}", accept=(0, *BAD_ENDS))
        status = updates[name]
        while status.startswith("ROLL") and not status.startswith("ROLLED"):
            time.sleep(1)
            status = self.list_updates().get(name, "gone")
        self.updating = False
        if status != "ROLLED_FORWARD":
            self.aurora("update", "wait", self.key, name, accept=tuple(range(LATE)))  # it prints the cause
            details = f"For details, run: aurora update info {self.key} {name}"
            self.fail(f"update {name} ended with status {status}. {details}\n{self.complaint}".strip())
        return name

    def restart(self, active: list[dict]) -> None:
        if (watch := self.module.params["watch_secs"]) is None:
            watch = max(USUAL_WATCH, *(task["watch"] for task in active))
        self.end += len(active) * (watch + LONGEST_PAUSE) if watch else 0
        self.aurora("job", "restart", self.key, f"--watch-secs={watch}")
        if STOPPED in self.complaint:
            self.fail(f"the restart stopped: {self.complaint}")

    def wait(self, before: list[dict], is_new: bool) -> None:
        """Until the job has started, or finished. Unless it is new, the time that its tasks have already run counts."""
        found, since = self.fetch(), {}
        # Only further crashes fail the module: the cause of these may be gone, or an update has replaced their version.
        known = {task["id"] for task in map(describe, before if is_new else found) if task["status"] in starts.ENDED}
        for task in found if not is_new else ():
            if began := starts.list_times(task, "RUNNING"):
                since[task["assignedTask"]["taskId"]] = min(began[0], time.time())
        while True:
            found = [task for task in found if not (is_new and task["assignedTask"]["taskId"] in known)]
            active, ended = self.split(found)
            verdict = starts.judge_start(found, since, time.time(), self.must_finish)
            bad = [task for task in map(describe, verdict.failed) if task["id"] not in self.earlier]
            if active:  # instances may be ended on purpose, and those of a service end in no other way
                bad = [task for task in bad if task["status"] == "FAILED" and not task["service"]]
            if bad or not (active or ended):
                self.fail(f"the job is not running: {summary(bad)}")
            if looping := [task for task in map(describe, verdict.looping) if task["id"] not in known]:
                self.fail(f"the job keeps crashing: {summary(looping)}")
            if not verdict.waiting:
                return
            starting = {task["assignedTask"]["instanceId"] for task in verdict.waiting}
            crashed = [task for task in ended if task["instance"] in starting and task["status"] == "FAILED"]
            self.waits_for = summary(active) + (f". The task before: {summary(crashed)}" if crashed else "")
            time.sleep(1)
            self.found = None
            found = self.fetch()


def written(module: AnsibleModule) -> str | None:
    """The path of the job file, which is made of the content where that is given."""
    if module.params["content"] is None:
        return module.params["file"]
    top = tempfile.mkdtemp(dir=module.tmpdir)
    extract_archives(module.run_command, module.params["archives"], top)
    path = os.path.join(top, CONTENT_FILE if "." in module.params["archives"] else "content.aurora")
    with open(path, "w", encoding="utf-8") as file:
        file.write(module.params["content"])
    return path


def refuse_bad_values(module: AnsibleModule) -> None:
    key = module.params["key"]
    if not ONE_JOB.fullmatch(key):  # `aurora job status` would take it for a pattern
        module.fail_json(msg=f"key: expected CLUSTER/ROLE/ENVIRONMENT/NAME of one job, got {key!r}")
    if empty := [name for name, value in module.params["bind"].items() if value is None]:
        module.fail_json(msg=f"{key}: bind: {', '.join(empty)} has no value. Use '' for an empty string")
    if (limit := module.params["pending_timeout"]) < 0 or (limit and not module.params["wait"]):
        module.fail_json(msg=f"{key}: pending_timeout must not be negative, and needs wait: true")
    if module.params["wait_until"] == "finished" and not module.params["wait"]:
        module.fail_json(msg=f"{key}: wait_until needs wait: true")
    if (module.params["watch_secs"] or 0) < 0:
        module.fail_json(msg=f"{key}: watch_secs must not be negative")


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "key": {"type": "str", "required": True, "no_log": False},
            "state": {"type": "str", "choices": ["present", "updated", "restarted", "absent"], "default": "present"},
            "file": {"type": "path"},
            "content": {"type": "str"},
            "directories": {"type": "list", "elements": "path"},
            "hidden": {"type": "list", "elements": "str"},
            "archives": {"type": "dict", "default": {}, "no_log": True},
            "bind": {"type": "dict", "default": {}},
            "allow_missing_results": {"type": "bool", "default": False},
            "wait": {"type": "bool", "default": True},
            "wait_until": {"type": "str", "choices": ["running", "finished"], "default": "running"},
            "watch_secs": {"type": "int"},
            "pending_timeout": {"type": "int", "default": 0},
            "timeout": {"type": "int", "default": 300},
            "client": {"type": "str", "default": "aurora"},
        },
        mutually_exclusive=[("file", "content"), ("file", "directories"), ("file", "hidden")],
        required_if=[("state", "updated", ("file", "content"), True), ("state", "present", ("file", "content"), True)],
        supports_check_mode=True,
    )
    state, check_mode = module.params["state"], module.check_mode
    refuse_bad_values(module)
    use_root_home()
    client = module.get_bin_path(module.params["client"], required=not check_mode)
    if not client:
        module.exit_json(changed=state != "absent", tasks=[])
    job = Job(module, client)
    job.file = written(module)
    active, ended = job.split(before := job.fetch())
    launched = min((task["began"] for task in active), default=math.inf)
    job.earlier = {task["id"] for task in ended if task["ended"] < launched}
    result: dict = {"changed": False}
    if state == "absent":
        result["changed"] = bool(active)
        if active:
            result["diff"] = {"prepared": f"remove instances: {[task['instance'] for task in active]}\n"}
        if active and not check_mode:
            job.aurora("job", "killall", job.key)
    else:
        if job.file:
            code, text = job.with_file("job", "diff", accept=(0, NETWORK) if check_mode else (0,))
            result["differs"] = code == NETWORK or job.has_changes(text)
        elif not active:
            job.fail("the job has no active tasks; set file or content to launch it")
        update, restart = (state == name and bool(active) for name in ("updated", "restarted"))
        update = update and result["differs"]
        result["changed"] = not active or update or restart
        if job.file and (update or not active):
            result["diff"] = {"prepared": text}
        if check_mode:
            pass
        elif not active:
            job.with_file("job", "create")
        elif update:
            result["update_id"] = job.update()
            result["changed"] = bool(result["update_id"])
        elif restart:
            job.restart(active)
        elif state == "updated" and module.params["wait"] and any(task["status"] == "FAILED" for task in ended):
            # This changes nothing, but fails while the version of a failed update keeps crashing.
            job.with_file("update", "start", "--wait")
        if module.params["wait"] and not check_mode:
            job.wait(before, is_new=not active)
    active, ended = job.split(job.fetch())
    shown = active or ([] if check_mode or state == "absent" else ended)
    module.exit_json(
        tasks=[{name: value for name, value in task.items() if name not in INTERNAL} for task in shown], **result
    )


if __name__ == "__main__":
    main()
