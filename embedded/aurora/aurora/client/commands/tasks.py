# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora task`: a shell, a command or a copy in the sandboxes of running tasks, by ssh to their hosts."""

import concurrent.futures
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

from ...common.job_roles import OWN_UMASK
from ..clusters import entry_of
from ..exit_codes import BAD_CONFIG, BAD_PARAMETER, FAILED, Exit, tell
from .command import LIVE, Command, Task, parse
from .standard_input import InputWatch

NO_SHELL = "This account is currently not available"  # what nologin says, the shell of roles such as www-data


def sandbox(cluster: str, task: Task, whole: bool) -> str:
    """The directory on the task's host, where clusters.json says how its agents are set up."""
    entry, name = entry_of(cluster), task["assignedTask"]["taskId"]
    root, run = entry.get("slave_root"), entry.get("slave_run_directory", "latest")
    if not root:
        raise Exit(
            BAD_CONFIG, f"Cluster {cluster} has no slave_root in clusters.json. Set slave_root to the agents' work_dir"
        )
    path = f"{root}/slaves/*/frameworks/*/executors/thermos-{name}/runs/{run}"
    return path if whole else f"{path}/sandbox"


def filled(command: str, task: Task) -> str:
    """{{mesos.instance}} and its like, as in the commands of job files."""
    assigned = task["assignedTask"]
    values = {f"thermos.ports[{name}]": port for name, port in (assigned.get("assignedPorts") or {}).items()}
    values |= {"thermos.task_id": assigned["taskId"], "mesos.instance": assigned["instanceId"]}
    values["mesos.hostname"] = assigned["slaveHost"]
    return re.sub(r"\{\{([^{}]+)\}\}", lambda match: str(values.get(match[1], match[0])), command)


def found(command: Command, **query: Any) -> list[Task]:
    query["instanceIds"] = command.instances or []
    if tasks := command.tasks(statuses=LIVE, **query):
        return tasks
    raise Exit(BAD_PARAMETER, f"Job {command.options.key} has no running tasks")


def words(text: str | None) -> list[str]:
    return (text or "").split()


def inside(command: Command, task: Task, text: str) -> str:
    """The role's user gets the task's umask. Another user's files must stay readable for the task."""
    whole = command.options.executor_sandbox
    is_own = command.options.ssh_user in (None, "", command.job["role"])
    umask = f"test -e {'' if whole else '../'}{OWN_UMASK} && umask 077;" if is_own else ""
    return f"cd {sandbox(command.cluster, task, whole)};{umask}{filled(text, task)}"


def login(command: Command, task: Task) -> str:
    return f"{command.options.ssh_user or command.job['role']}@{task['assignedTask']['slaveHost']}"


def known_hosts(host: str, options: list[str]) -> list[str]:
    """Return options for ssh and scp: an agent that nobody has met yet is remembered, and one with another key than then is refused.

    ssh would ask a person, of whom there may be none. Who has decided otherwise, on this machine or in options, is obeyed.
    """
    decided = subprocess.run(["ssh", "-G", *options, host], capture_output=True, text=True, check=False).stdout
    return ["-o", "StrictHostKeyChecking=accept-new"] if "stricthostkeychecking ask\n" in decided else []


def advise_on_login(command: Command) -> str:
    user = command.options.ssh_user or command.job["role"]
    remedy = "load a key that the agents accept" if user == "root" else "name your user on the agents with --ssh-user"
    return f"This command needs an SSH login on the agents: {remedy}. Without one, use `aurora task logs`"


def run(command: Command) -> None:
    """The command on all hosts; each line of what it prints begins with its host."""

    tasks, options = found(command), words(command.options.ssh_options)
    options += ["-o", "LogLevel=ERROR", *known_hosts(tasks[0]["assignedTask"]["slaveHost"], options)]

    def one(task: Task) -> tuple[str, subprocess.CompletedProcess[str]]:
        call = ["ssh", "-n", *options, login(command, task)]
        call.append(inside(command, task, command.options.text))
        done = subprocess.run(call, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return task["assignedTask"]["slaveHost"], done

    watch = InputWatch()
    watch.look()
    with concurrent.futures.ThreadPoolExecutor(command.options.threads) as pool:
        closed, failed, shut_out = 0, 0, False
        for host, done in pool.map(one, tasks):
            watch.look()
            print(*(f"{host}:  {line}" for line in done.stdout.splitlines()), sep="\n", flush=True)
            if done.returncode not in (0, 255):
                failed += 1
                tell(f"The command exited with code {done.returncode} on {host}")
            without_shell = done.returncode != 0 and NO_SHELL in done.stdout
            closed += done.returncode == 255 or without_shell  # the first is of ssh itself
            shut_out = shut_out or without_shell or (done.returncode == 255 and "Permission denied" in done.stdout)
    if closed:
        user = command.options.ssh_user or command.job["role"]
        remedy = f". Login as {user} was denied. {advise_on_login(command)}" if shut_out else ""
        raise Exit(255, f"{closed} of {len(tasks)} hosts could not be reached over SSH{remedy}")
    if failed:
        raise Exit(FAILED, f"The command failed on {failed} of {len(tasks)} instances")


def ssh(command: Command) -> None:
    options = command.options
    if options.text and command.instances is None:
        raise Exit(BAD_PARAMETER, "INSTANCE must be specified when --command option is given")
    task = found(command)[0]
    ports, host, call = (
        task["assignedTask"].get("assignedPorts") or {},
        task["assignedTask"]["slaveHost"],
        ["ssh", "-t"],
    )
    given = words(options.ssh_options)
    call += [*given, *known_hosts(host, given)]
    for tunnel in options.tunnels:
        port, _colon, name = tunnel.partition(":")
        if not port.isdigit() or not name:
            raise Exit(BAD_PARAMETER, f"Could not parse tunnel: {tunnel}.  Must be of form PORT:NAME")
        if name not in ports:
            raise Exit(BAD_PARAMETER, f"Task {task['assignedTask']['taskId']} has no port named {name}")
        call += ["-L", f"{port}:{host}:{ports[name]}"]
    process = subprocess.Popen([*call, login(command, task), inside(command, task, options.text or "bash")])
    if options.pid_file:
        Path(options.pid_file).write_text(str(process.pid))
    if (code := process.wait()) == 255:  # of ssh itself
        tell(advise_on_login(command))
    sys.exit(code)


def place(command: Command, text: str) -> str:
    """What scp takes for a path, or for CLUSTER/ROLE/ENV/NAME/INSTANCE:PATH, which begins in the task's sandbox."""
    key, colon, path = text.partition(":")
    if not colon:
        return text
    command.cluster, command.job, command.instances = parse(key)
    if len(command.instances or []) != 1:
        raise Exit(BAD_PARAMETER, f"Task instance specifier {key} is not in the form CLUSTER/ROLE/ENV/NAME/INSTANCE")
    vars(command).pop("api", None)  # that of another cluster
    command.options.key = key
    task, path = found(command)[0], os.path.normpath(path)
    if path.startswith("~"):
        raise Exit(BAD_PARAMETER, f"Command does not support tilde expansion for path: {path}")
    if not os.path.isabs(path):
        path = f"{sandbox(command.cluster, task, command.options.executor_sandbox)}/{path}"
    return f"{command.job['role']}@{task['assignedTask']['slaveHost']}:{path}"


def scp(command: Command) -> None:
    options, paths = words(command.options.scp_options), [place(command, text) for text in command.options.paths]
    host = next((path.partition("@")[2].partition(":")[0] for path in paths if "@" in path.partition(":")[0]), "")
    if (code := subprocess.call(["scp", "-O", *options, *(known_hosts(host, []) if host else []), *paths])) and host:
        tell("This command needs an SSH login of the job's role on the agent. Without one, use `aurora task logs`")
    sys.exit(code)
