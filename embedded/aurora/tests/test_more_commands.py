# SPDX-License-Identifier: GPL-3.0-or-later
"""cron, quota, sla, task and aurora-admin, on a double that answers each call with what the test says."""

import json
import subprocess
import sys
import time
from types import SimpleNamespace

import pytest
from aurora.protocol import wire
from test_commands import JOBS, KEY, ok

JOB = {"role": "www-data", "environment": "prod", "name": "hello"}
CONFIG = {"job": JOB, "production": True}


def task(instance, host="h1", up=60):
    """One that has been running for so many seconds."""
    events = [{"timestamp": int((time.time() - up) * 1000), "status": "RUNNING"}]
    assigned = {
        "taskId": f"t{instance}",
        "instanceId": instance,
        "slaveHost": host,
        "assignedPorts": {"http": 31000 + instance},
    }
    return {"assignedTask": {**assigned, "task": CONFIG}, "status": "RUNNING", "taskEvents": events, "failureCount": 0}


class Double:
    """answers: call -> the result's content, or a function of the arguments. asked: what was called, with which arguments."""

    def __init__(self, results):
        self.results, self.answers, self.asked = results, {}, []

    def send(self, name, body):
        arguments = wire.unpack(body).values
        self.asked.append((name, arguments))
        found = self.answers.get(name, {})
        found = found(**arguments) if callable(found) else found
        result = {"result": {self.results[name]: found}} if found else {}
        answer = {"responseCode": "OK", "details": [], **result}
        return wire.unpack(wire.pack(wire.Message(name, wire.ANSWER, 0, {"success": answer}))).values["success"]

    def of(self, name):
        return [arguments for called, arguments in self.asked if called == name]


RESULTS = {
    "getJobs": "getJobsResult",
    "getJobSummary": "jobSummaryResult",
    "getJobUpdateSummaries": "getJobUpdateSummariesResult",
    "getQuota": "getQuotaResult",
    "populateJobConfig": "populateJobResult",
    "getTasksWithoutConfigs": "scheduleStatusResult",
    "listBackups": "listBackupsResult",
    "maintenanceStatus": "maintenanceStatusResult",
    "queryRecovery": "queryRecoveryResult",
    "slaDrainHosts": "drainHostsResult",
}


@pytest.fixture
def double(aurora, monkeypatch):
    made = Double(RESULTS)
    monkeypatch.setattr(aurora.client, "find_scheduler", lambda _cluster: "http://leader:8081")
    monkeypatch.setattr(aurora.client.Api, "send", made.send)
    return made


@pytest.fixture
def run(aurora, config, monkeypatch, capsys, tmp_path):
    """`aurora ARGUMENTS`, or aurora-admin where the first one has no noun before it."""
    entry = {"name": "example", "slave_root": "/var/lib/mesos", "slave_run_directory": "latest"}
    (tmp_path / "clusters.json").write_text(json.dumps([entry]))
    (tmp_path / "jobs.aurora").write_text(JOBS.format(seconds=1, instances=2))
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)

    def call(*arguments):
        monkeypatch.setattr(sys, "argv", ["aurora", *map(str, arguments)])
        try:
            (aurora.admin if arguments[0] in aurora.admin.COMMANDS else aurora.commands).main()
            code = 0
        except SystemExit as end:
            code = end.code or 0
        return (code, *capsys.readouterr())

    return call


def test_cron(run, double, tmp_path):
    text = JOBS.format(seconds=1, instances=2).replace("max_task_failures=3", "cron_schedule='* * * * *'")
    (tmp_path / "jobs.aurora").write_text(text)
    once = KEY.replace("hello", "once")
    assert "can be viewed at http://leader:8081/scheduler/www-data/prod/once" in ok(
        run("cron", "schedule", once, "jobs.aurora")
    )
    assert double.of("scheduleCronJob")[0]["description"]["cronSchedule"] == "* * * * *"
    for noun, verb, name in (("cron", "schedule", KEY), ("job", "create", once), ("update", "start", once)):
        code, _out, err = run(noun, verb, name, "jobs.aurora")
        assert (code, "ron jobs may only be" in err) == (4, True), err
    assert run("cron", "start", once)[2].startswith(f"Started {once}, status can be viewed at http://leader:8081/")
    ok(run("cron", "deschedule", once))
    assert double.of("startCronJob") == double.of("descheduleCronJob") == [{"job": {**JOB, "name": "once"}}]
    double.answers["getJobs"] = {
        "configs": [{"key": JOB, "cronSchedule": "1 2 * * *"}, {"key": {**JOB, "name": "web"}}]
    }
    assert ok(run("cron", "show", KEY)) == f"{KEY}\t 1 2 * * *\n"
    assert run("cron", "show", KEY.replace("hello", "web"))[0] == 6


def test_cron_job_is_compared_with_its_template_and_is_no_stranger_to_status(run, double, tmp_path):
    once = KEY.replace("hello", "once")

    def diff(schedule="0 3 * * *", seconds=1):
        text = JOBS.format(seconds=seconds, instances=2).replace("max_task_failures=3", f"cron_schedule='{schedule}'")
        (tmp_path / "jobs.aurora").write_text(text)
        return ok(run("job", "diff", once, "jobs.aurora"))

    double.answers["populateJobConfig"] = lambda description: {"taskConfig": description["taskConfig"]}
    assert diff() == "Scheduling this cron job will:\ncreate it, with the schedule 0 3 * * *\n"
    assert run("job", "status", once)[0] == 6
    ok(run("cron", "schedule", once, "jobs.aurora"))
    double.answers["getJobs"] = {"configs": [double.of("scheduleCronJob")[0]["description"]]}
    double.answers["getJobSummary"] = {"summaries": [{"job": double.answers["getJobs"]["configs"][0], "stats": {}}]}
    assert diff() == "Scheduling this cron job will:\nnot change it\n"
    assert '\n-  "cronSchedule": "0 3 * * *",\n+  "cronSchedule": "0 4 * * *",\n' in diff("0 4 * * *")
    assert '"cmdline": "sleep 2"' in diff(seconds=2)
    assert double.of("getJobUpdateDiff") == []
    said = f"{once} is a cron job with the schedule 0 3 * * *, and has no tasks at present\n"
    assert run("job", "status", once) == run("job", "status", "example/www-data") == (0, "", said)
    assert run("job", "status", KEY)[0] == 6


def test_quota(run, double):
    double.answers["getQuota"] = {"quota": {"resources": [{"diskMb": 40960}, {"numCpus": 5.0}, {"ramMb": 20480}]}}
    assert ok(run("quota", "get", "example/www-data")) == (
        "Allocated:\n  CPU: 5 core(s)\n  RAM: 20480 MB\n  Disk: 40960 MB\n"
    )
    assert json.loads(ok(run("quota", "get", "--write-json", "example/www-data"))) == double.answers["getQuota"]
    said = run("set_quota", "example", "www-data", "1.5", "2G", "512")
    assert said == (0, "", "Quota for www-data: CPU 1.5 core(s), RAM 2048 MB, Disk 512 MB\n")
    ok(run("increase_quota", "example", "www-data", "1", "1G", "0"))
    sums = [
        {name: value for item in call["quota"]["resources"] for name, value in item.items()}
        for call in double.of("setQuota")
    ]
    assert sums == [{"numCpus": 1.5, "ramMb": 2048, "diskMb": 512}, {"numCpus": 6, "ramMb": 21504, "diskMb": 40960}]
    assert (
        run("set_quota", "example", "www-data", "1", "2 apples", "1")[0] == run("quota", "get", "example/a/b")[0] == 6
    )


@pytest.fixture
def still_time(monkeypatch):
    """Let no time pass between a task's start and the command, however busy the computer is."""
    now = float(int(time.time()))
    monkeypatch.setattr(time, "time", lambda: now)


@pytest.mark.usefixtures("still_time")
def test_uptimes(run, double):
    double.answers["getTasksWithoutConfigs"] = {
        "tasks": [task(0, up=30), task(1, up=100), task(2, up=7200), task(3, up=7200)]
    }
    assert (
        ok(run("sla", "get-task-up-count", KEY, "--durations=1m,2d6h,1h"))
        == "1 mins\t- 75.00 %\n1 hrs\t- 50.00 %\n54 hrs\t- 0.00 %\n"
    )
    assert ok(run("sla", "get-job-uptime", KEY, "--percentiles=50,80")) == (
        "80.0 percentile\t- 30 seconds\n50.0 percentile\t- 100 seconds\n"
    )
    for option in ("--percentiles=100", "--percentiles=x"):
        assert run("sla", "get-job-uptime", KEY, option)[0] == 6
    assert run("sla", "get-task-up-count", KEY, "--durations=5x")[0] == 6


@pytest.mark.usefixtures("still_time")
def test_hosts_that_can_go_down(run, double, tmp_path):
    tasks = [task(i, f"h{i % 2}", 3600) for i in range(10)] + [task(10, "h2", 3600)]
    double.answers["getTasksWithoutConfigs"] = {"tasks": tasks}
    assert ok(run("sla_list_safe_domain", "example", "90", "30m")) == "h2\n"
    assert ok(run("sla_list_safe_domain", "-l", "-x", "h0", "example", "50", "30m")).splitlines() == [
        f"h1\t{KEY}\t54.55\t1800",
        f"h2\t{KEY}\t90.91\t1800",
    ]
    (tmp_path / "jobs").write_text(f"# ours\n{KEY} 10 5m\n")
    assert ok(run("sla_list_safe_domain", "-o", "jobs", "example", "99", "30m")) == "h0\nh1\nh2\n"
    (tmp_path / "jobs").write_text(f"{KEY} many 5m\n")
    code, _out, err = run("sla_list_safe_domain", "-o", "jobs", "example", "99", "30m")
    assert (code, "jobs, line 1: expected JOB PERCENTAGE DURATION" in err) == (3, True)
    assert ok(run("sla_probe_hosts", "--hosts=h2,h0", "example", "90", "2h")).splitlines() == [
        f"h0\t{KEY}\t0.00\tFalse\tn/a",
        f"h2\t{KEY}\t0.00\tFalse\t3600",
    ]


def test_drain_spares_jobs_that_would_have_too_few_tasks(run, double, tmp_path):
    modes = {"h0": "NONE", "h1": "NONE"}

    def change(mode):
        return lambda hosts: modes.update(dict.fromkeys(hosts["hostNames"], mode)) or {}

    double.answers |= {"startMaintenance": change("SCHEDULED"), "drainHosts": change("DRAINED")}
    double.answers["maintenanceStatus"] = lambda hosts: {
        "statuses": [{"host": host, "mode": modes[host]} for host in hosts["hostNames"] if host in modes]
    }
    tasks = [task(i, "h0" if i else "h1", 3600) for i in range(20)]

    def there(query):
        return {"tasks": [t for t in tasks if t["assignedTask"]["slaveHost"] in query.get("slaveHosts", ["h0", "h1"])]}

    double.answers["getTasksWithoutConfigs"] = there
    code, out, err = run("host_drain", "--hosts=h0,h1", "--unsafe_hosts_file=left", "example")
    assert (code, "Some jobs would be left with too few tasks, so these hosts were not drained: h0" in err) == (4, True)
    assert (modes, (tmp_path / "left").read_text()) == ({"h0": "SCHEDULED", "h1": "DRAINED"}, "h0\n")
    assert out == f"h0\t{KEY}\t5.00\tFalse\tn/a\n"
    assert run("host_drain", "--hosts=h0", "--override_percentage=1", "example")[0] == 6
    ok(
        run(
            "host_drain",
            "--hosts=h0",
            "--override_percentage=1",
            "--override_duration=1m",
            "--override_reason=x",
            "example",
        )
    )
    assert modes["h0"] == "DRAINED"


def test_admin_calls(run, double):
    double.answers["slaDrainHosts"] = {"statuses": [{"host": "h1", "mode": "DRAINING"}]}
    double.answers["maintenanceStatus"] = {"statuses": [{"host": "h1", "mode": "NONE"}]}
    assert run("sla_host_drain", "--hosts=h1,h2", "example")[0] == 6
    assert run("sla_host_drain", "--hosts=h1", "example")[2] == "h1 is in state: DRAINING\n"
    policy = {"percentageSlaPolicy": {"percentage": 95.0, "durationSecs": 1800}}
    drained = {"hosts": {"hostNames": ["h1"]}, "defaultSlaPolicy": policy, "timeoutSecs": 604800}
    assert double.of("slaDrainHosts") == [drained]
    double.answers["getTasksWithoutConfigs"] = {"tasks": [{"status": "KILLED"}]}
    ok(run("prune_tasks", "--role=www-data", "--states=KILLED,LOST", "--limit=5", "example"))
    assert double.of("pruneTasks") == [{"query": {"role": "www-data", "statuses": ["KILLED", "LOST"], "limit": 5}}]
    ok(run("reconcile_tasks", "-b", "7", "example"))
    ok(run("reconcile_tasks", "--type=implicit", "example"))
    assert double.of("triggerExplicitTaskReconciliation") == [{"settings": {"batchSize": 7}}]
    assert len(double.of("triggerImplicitTaskReconciliation")) == 1
    for name in ("snapshot", "stage_recovery", "delete_recovery_tasks", "commit_recovery", "unload_recovery"):
        more = {"stage_recovery": ["backup-1"], "delete_recovery_tasks": ["a,b"]}.get(name, [])
        code, out, err = run(f"scheduler_{name}", "example", *more)
        assert (code, out, len(err.splitlines())) == (0, "", 1)
    assert double.of("stageRecovery") == [{"backupId": "backup-1"}]
    assert double.of("deleteRecoveryTasks") == [{"query": {"taskIds": ["a", "b"]}}]
    double.answers["queryRecovery"] = {"tasks": [task(3)]}
    assert ok(run("scheduler_print_recovery_tasks", "example")).splitlines()[1] == "www-data\thello\t3\tRUNNING\tt3"
    assert ok(run("get_scheduler", "example")) == "Found leading scheduler at: http://leader:8081\n"
    assert "export AURORA_CLUSTER_SLAVE_ROOT=/var/lib/mesos\n" in ok(
        run("get_cluster_config", "--sh", "--export", "example")
    )


@pytest.mark.parametrize(
    ("codes", "expected", "last_line"),
    [
        ((0, 0, 0), 0, ""),
        ((7, 0, 0), 4, "The command failed on 1 of 3 instances\n"),
        ((0, 1, 1), 4, "The command failed on 2 of 3 instances\n"),
        ((1, 255, 0), 255, "1 of 3 hosts could not be reached over SSH\n"),
    ],
)
def test_task_run_fails_if_any_instance_fails(run, double, monkeypatch, codes, expected, last_line):
    double.answers["getTasksWithoutConfigs"] = {"tasks": [task(number, f"agent{number}") for number in range(3)]}

    def ended(command, **_how):
        code = 0 if "-G" in command else codes[int(command[-1][-1])]
        return subprocess.CompletedProcess(command, code, "ran\n")

    monkeypatch.setattr(subprocess, "run", ended)
    code, out, err = run("task", "run", KEY, "check {{mesos.instance}}")
    assert (code, out) == (expected, "agent0:  ran\nagent1:  ran\nagent2:  ran\n")
    assert err.endswith(last_line)


def test_task_by_ssh(run, double, monkeypatch):
    agent = {"decided": "ask", "code": 0, "output": "one\ntwo\n"}
    called, path = [], "/var/lib/mesos/slaves/*/frameworks/*/executors/thermos-t1/runs/latest"
    double.answers["getTasksWithoutConfigs"] = {"tasks": [task(1, "agent1")]}

    def ended(command, **_how):
        if "-G" in command:  # what is decided for this host
            return subprocess.CompletedProcess(command, 0, f"port 22\nstricthostkeychecking {agent['decided']}\n")
        called.append(command)
        return subprocess.CompletedProcess(command, agent["code"], agent["output"])

    monkeypatch.setattr(subprocess, "run", ended)
    monkeypatch.setattr(subprocess, "call", lambda command: called.append(command) or 3)
    monkeypatch.setattr(subprocess, "Popen", lambda command: called.append(command) or SimpleNamespace(wait=lambda: 4))
    assert (
        ok(run("task", "run", f"{KEY}/1", "echo {{mesos.instance}} {{thermos.ports[http]}}"))
        == "agent1:  one\nagent1:  two\n"
    )
    assert run("task", "scp", "a", f"{KEY}/1:logs/b")[0] == 3
    new, umask = ["-o", "StrictHostKeyChecking=accept-new"], "test -e ../checkpoints/own-umask && umask 077"
    assert called == [
        ["ssh", "-n", "-o", "LogLevel=ERROR", *new, "www-data@agent1", f"cd {path}/sandbox;{umask};echo 1 31001"],
        ["scp", "-O", *new, "a", f"www-data@agent1:{path}/sandbox/logs/b"],
    ]
    agent |= {"decided": "true", "code": 255}
    assert run("task", "ssh", f"{KEY}/1", "-l", "me", "-L", "8080:http", "--executor-sandbox", "-c", "ls")[0] == 4
    assert called[2] == ["ssh", "-t", "-L", "8080:agent1:31001", "me@agent1", f"cd {path};ls"]
    closed = "1 of 1 hosts could not be reached over SSH"
    assert run("task", "run", KEY, "ls")[::2] == (255, f"{closed}\n")
    for code, output in ((255, "Permission denied (publickey)."), (1, "This account is currently not available.")):
        agent |= {"code": code, "output": output}
        said = run("task", "run", KEY, "ls")
        assert (said[0], f"{closed}. Login as www-data was denied" in said[2]) == (255, True)
        assert "name your user on the agents with --ssh-user. Without one, use `aurora task logs`" in said[2]
        assert "--ssh-user" not in run("task", "run", "--ssh-user=root", KEY, "ls")[2]
    for wrong in (
        ["ssh", KEY, "-c", "ls"],
        ["ssh", f"{KEY}/1", "-L", "80:admin"],
        ["scp", f"{KEY}:x", "y"],
        ["scp", f"{KEY}/1:~/x", "y"],
    ):
        assert run("task", *wrong)[0] == 6
    double.answers.clear()
    assert run("task", "run", KEY, "ls")[0] == 6
