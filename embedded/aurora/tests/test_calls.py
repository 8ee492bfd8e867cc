# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's own calls at POST /api: the wire, the login, jobs, tasks and hosts."""

import http.client
import json
import socket
import time
import urllib.request

import pytest
from aurora.common import mesos
from aurora.protocol import wire
from aurora.scheduler import flags, security
from conftest import get, words
from served import JOB, TASK, TEXT, refusal
from test_scheduler import KEY, SERVICE, launch, offer, report
from test_security import INI, write

FORMS = {"application/vnd.apache.thrift.binary": wire.BINARY, "application/vnd.apache.thrift.json": wire.JSON}
FORMS |= {"application/x-thrift": wire.JSON, "application/json": wire.JSON}


@pytest.fixture
def scheduler(server):
    return server.scheduler


# --- the wire --------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("kind", FORMS)
@pytest.mark.parametrize("accept", [wire.BINARY, wire.JSON, "*/*", f"{wire.BINARY}, */*", None])
def test_answer_has_the_form_that_is_asked_for(server, kind, accept):
    call = wire.pack(wire.Message("getTierConfigs", wire.CALL, 5, {}), FORMS[kind])
    request = server.server.server_address, call, {"Content-Type": kind, **({"Accept": accept} if accept else {})}
    status, body, answered = raw(*request)
    form = wire.BINARY if accept == wire.BINARY else wire.JSON
    assert (status, answered["Content-Type"]) == (200, form)
    assert wire.unpack(body, form).values["success"]["responseCode"] == "OK"


def raw(address, body, headers):
    connection = http.client.HTTPConnection(*address, timeout=50)
    connection.request("POST", "/api", body, headers)
    answer = connection.getresponse()
    return answer.status, answer.read(), answer.headers


@pytest.mark.parametrize("kind", [None, "text/plain", "application/x-www-form-urlencoded", "multipart/form-data"])
def test_what_a_foreign_page_can_send_is_refused(server, kind):
    body = wire.pack(wire.Message("killTasks", wire.CALL, 0, {"job": KEY}), wire.JSON)
    status, _body, _headers = raw(server.server.server_address, body, {"Content-Type": kind} if kind else {})
    assert status == 415
    assert len(server.tasks(statuses=["PENDING"])) == 1


@pytest.mark.parametrize(
    ("body", "kind"),
    [
        (b"", wire.BINARY),
        (b"", wire.JSON),
        (b'[1,"getTierConfigs",1,0,{}]', wire.BINARY),
        (b"\x80\x01\x00\x01\x7f\xff\xff\xff", wire.BINARY),  # a name of 2 GB
        (b"\x80\x01\x00\x01\x00\x00\x00\x07getJobs\x00\x00\x00\x00\x0b\x00\x01\x7f\xff\xff\xff", wire.BINARY),
        (b"\x80\x01\x00\x01\x00\x00\x00\x07getJobs\x00\x00\x00\x00" + b"\x0c\x00\x63" * 100000, wire.BINARY),
        (b"[" * 100000, wire.JSON),
        (b'[1,"getJobs",1,0,' + b'{"1":' * 100000, wire.JSON),
        (b'[1,"getJobs",1,0,{"1":{"str":7}}]', wire.JSON),
        (b"x" * 5 * 1024 * 1024, wire.JSON),
    ],
)
def test_broken_body_is_refused_in_the_protocols_own_terms(server, body, kind):
    status, answer, _headers = raw(server.server.server_address, body, {"Content-Type": kind, "Accept": kind})
    assert status == 200
    message = wire.unpack(answer, kind)
    assert (message.kind, message.values["type"]) == (wire.ERROR, 7), message
    assert message.values["message"]
    assert server.call("getTierConfigs")["responseCode"] == "OK"  # and the scheduler goes on


def test_body_of_200_mb_is_refused_before_it_has_come(server):
    with socket.create_connection(server.server.server_address, 5) as connection:
        head = f"POST /api HTTP/1.1\r\nContent-Type: {wire.JSON}\r\nContent-Length: {200 * 2**20}\r\n\r\n"
        connection.sendall(head.encode())
        answer = http.client.HTTPResponse(connection)
        answer.begin()
        message = wire.unpack(answer.read(), wire.JSON)
    assert (answer.status, message.kind, message.values["type"]) == (200, wire.ERROR, 7)
    assert "Request body too large" in message.values["message"]
    assert server.call("getTierConfigs")["responseCode"] == "OK"


def test_error_says_which_call_it_belongs_to(server):
    """Clients in Go take no other answer."""
    for body, kind in ((b'[1,"nosuch",1,8,{}]', 1), (b'[1,"getJobs",1,8,{"1":{"str":7}}]', 7)):
        message = wire.unpack(server.post(body)[1], wire.JSON)
        assert (message.kind, message.number, message.values["type"]) == (wire.ERROR, 8, kind)
        assert message.name in body.decode()


def test_call_goes_to_the_leader(server):
    body = wire.pack(wire.Message("getJobs", wire.CALL, 0, {}), wire.JSON)
    server.program.state = "STORAGE_PREPARED"
    status, _text, headers = server.post(body)
    assert (status, headers["Location"]) == (307, "http://127.0.0.9:8081/api")
    alone = wire.unpack(server.post(body, Bypass_Leader_Redirect="true")[1], wire.JSON).values["success"]
    assert alone["responseCode"] == "ERROR_TRANSIENT"
    server.program.leader = lambda: None
    assert server.post(body)[0] == 503


def test_what_upstreams_interface_cannot_say_hides_no_other_task(server, scheduler):
    """/apibeta takes any JSON beyond what it needs, and older releases have stored it."""
    odd = {"owner": {"user": ["me"]}, "priority": "high", "metadata": 7, "maxTaskFailures": 2**40}
    scheduler.create({**SERVICE, "job": {**KEY, "name": "odd"}, **odd}, 1)
    found = {task["assignedTask"]["task"]["job"]["name"]: task["assignedTask"]["task"] for task in server.tasks()}
    assert (sorted(found), "priority" in found["odd"]) == (["hello", "odd"], False)
    assert found["odd"]["resources"] == SERVICE["resources"]


# --- login -----------------------------------------------------------------------------------------------------------


@pytest.fixture
def guarded(server, tmp_path):
    options = words(http_authentication_mechanism="BASIC", shiro_ini_path=write(tmp_path / "shiro.ini", INI))
    server.program.realm = security.realm(flags.parse(options)[0])
    return server


def test_login_as_upstreams(guarded):
    """INI lets web change the jobs of www-data, idle nothing."""
    body = {name: wire.pack(wire.Message(name, wire.CALL, 0, values), wire.JSON) for name, values in (
        ("getJobs", {}), ("killTasks", {"job": KEY}), ("maintenanceStatus", {"hosts": {"hostNames": []}}),
    )}  # fmt: skip
    for call, stranger in (("getJobs", 200), ("killTasks", 401), ("maintenanceStatus", 401)):
        assert guarded.post(body[call])[0] == stranger
        status, _text, headers = guarded.post(body[call], Authorization=mesos.basic("sally", "pear"))
        assert (status, headers["WWW-Authenticate"]) == (401, 'Basic realm="Apache Aurora Scheduler"')
    answer = guarded.call("killTasks", user=("idle", "idle"), job=KEY)
    said = "Subject idle lacks permission thrift.AuroraSchedulerManager:killTasks:www-data:prod:hello"
    assert answer == {"responseCode": "AUTH_FAILED", "details": [{"message": said}]}
    web = ("web", 'let,me "in" ü')
    assert guarded.call("performBackup", user=web)["responseCode"] == "AUTH_FAILED"
    assert guarded.call("performBackup", user=("sally", "apple"))["responseCode"] == "OK"
    assert guarded.call("killTasks", user=web, job=KEY)["responseCode"] == "OK"


@pytest.mark.parametrize("state", ["ACTIVE", "STORAGE_PREPARED"])
def test_closed_reading_needs_a_login_everywhere_but_at_health_and_metrics(aurora, monkeypatch, request, state):
    monkeypatch.setenv("AURORA_READING", "closed")
    monkeypatch.setitem(aurora.api.Api.templates.loader.mapping, "page.css", "")  # which only a package has
    server = request.getfixturevalue("guarded")
    server.program.state = state
    body = {
        "api": wire.pack(wire.Message("getJobs", wire.CALL, 0, {}), wire.JSON),
        "apibeta/getJobs": b"{}",
    }
    pages = {name.removeprefix("get_").replace("_", ".") for name in dir(aurora.api.Api) if name.startswith("get_")}

    def ask(path, *login):
        headers = {"Content-Type": "application/json", **({"Authorization": mesos.basic(*login)} if login else {})}
        return get(f"{server.url}/{path}", body.get(path), headers)[0]

    paths = {"", "scheduler/www-data/prod/hello", *pages, *body}
    assert {path for path in paths if ask(path) != 401} == {"health", "leaderhealth", "vars", "vars.json"}
    for path in ("", "scheduler/www-data/prod/hello", *body):
        assert (ask(path, "idle", "guess"), ask(path, "idle", "idle")) == (401, 200 if state == "ACTIVE" else 307)
    assert "hello" not in get(f"{server.url}/vars")[1]


def test_author_of_an_update_is_the_login(guarded):
    sally, web = ("sally", "apple"), ("web", 'let,me "in" ü')
    request = {"taskConfig": TASK, "instanceCount": 1, "settings": {"updateGroupSize": 1}}
    started = guarded.result("startJobUpdate", user=sally, request=request)
    assert started["updateSummary"]["user"] == "sally"
    assert guarded.call("abortJobUpdate", user=web, key=started["key"])["responseCode"] == "OK"
    events = guarded.result("getJobUpdateDetails", key=started["key"])["details"]["updateEvents"]
    assert [event["user"] for event in events] == ["sally", "web"]
    settings = guarded.scheduler.updates.known["www-data/prod/web"]["settings"]
    body = {"description": {"taskConfig": SERVICE, "instanceCount": 2, "settings": settings}, "login": "sally"}
    headers = {"Content-Type": "application/json", "Authorization": mesos.basic(*web)}
    assert get(f"{guarded.url}/apibeta/startJobUpdate", json.dumps(body).encode(), headers)[0] == 200
    assert guarded.scheduler.updates.known["www-data/prod/hello"]["user"] == "web"


def test_every_change_needs_a_permission_of_its_own(aurora):
    """For the job that is changed, by whatever name a call has it."""
    calls = aurora.api.calls
    for name in calls.CHANGING:
        about = JOB | {"taskConfig": TASK | {"job": KEY}}
        values = {"job": KEY, "description": about, "request": about, "config": about, "key": {"job": KEY}}
        values |= {"key": {"jobKey": KEY}} if name == "addInstances" else {}
        wanted = {n: v for n, v in values.items() if f" {n} " in wire.CALLS[name]}
        assert calls.permission(name, wanted) == ["thrift.AuroraSchedulerManager", name, *KEY.values()]
    assert {calls.permission(name, {})[0] for name in calls.ADMIN} == {"thrift.AuroraAdmin"}


# --- jobs and tasks --------------------------------------------------------------------------------------------------


def test_job_is_created_shown_and_killed(server, scheduler):
    assert server.call("createJob", description=JOB) == {
        "responseCode": "OK",
        "details": [],
        "serverInfo": {"clusterName": "example", "statsUrlPrefix": ""},
    }
    assert "already exists" in refusal(server.call("createJob", description=JOB))
    scheduler.place([offer("h1")])
    report(scheduler, "TASK_RUNNING", "ASSIGNED")
    (task, *others) = server.tasks(jobKeys=[JOB["key"]])
    assert [t["assignedTask"]["instanceId"] for t in (task, *others)] == [0, 1, 2]
    assert [event["status"] for event in task["taskEvents"]] == ["PENDING", "ASSIGNED", "RUNNING"]
    assert (task["assignedTask"]["slaveHost"], [*task["assignedTask"]["assignedPorts"]]) == ("h1", ["http"])
    assert task["assignedTask"]["task"]["executorConfig"] == {"name": "AuroraExecutor"}
    (task, *_others) = server.result("getTasksStatus", query={"jobKeys": [JOB["key"]]})["tasks"]
    assert json.loads(task["assignedTask"]["task"]["executorConfig"]["data"]) == TEXT
    assert server.call("killTasks", job=JOB["key"], instances=[1], message="bye")["details"] == []
    assert server.tasks(jobKeys=[JOB["key"]], statuses=["KILLING"])[0]["taskEvents"][-1]["message"] == "bye"
    assert server.call("killTasks", job=JOB["key"], instances=[])["details"] == []  # an empty set means all
    report(scheduler, "TASK_KILLED", "KILLING")
    assert server.call("killTasks", job=JOB["key"])["details"] == [{"message": "No tasks to kill."}]
    assert len(server.tasks(jobKeys=[JOB["key"]], statuses=["KILLED"])) == 3


def test_job_of_an_older_client_has_all_that_others_read(server):
    """SERVICE is what /apibeta takes, and what is in ZooKeeper."""
    (job,) = server.result("getJobs")["configs"]
    assert (job["key"], job["instanceCount"]) == (KEY, 1)
    assert {"priority", "production", "tier", "container", "metadata", "taskLinks"} <= {*job["taskConfig"]}
    assert server.result("getJobs", ownerRole="nobody") == {"configs": []}


def test_query_by_every_member(server, scheduler):
    scheduler.stop_tasks(KEY, None, "KILLING")
    for role, name in (("www-data", "a"), ("www-data", "b"), ("daemon", "a")):
        key = {"role": role, "environment": "prod", "name": name}
        scheduler.create({**SERVICE, "job": key}, 2)
    scheduler.place([offer("h1", cpus=0.4)])  # two of them, the executors' share included
    assigned = [task["assignedTask"] for task in server.tasks(slaveHosts=["h1", "h2"])]
    ids = [task["taskId"] for task in assigned]
    assert 0 < len(ids) < 6
    everything = {"jobName": "", "taskIds": [], "statuses": [], "instanceIds": [], "environment": "", "slaveHosts": []}
    a_of_daemon = {"role": "daemon", "environment": "prod", "name": "a"}
    for query, count in [
        ({}, 6),
        ({**everything, "jobKeys": [], "role": "", "offset": 0, "limit": 0}, 6),
        ({"role": "www-data"}, 4),
        ({"role": "www-data", "environment": "prod", "jobName": "a"}, 2),
        ({"environment": "devel"}, 0),
        ({"jobKeys": [a_of_daemon, a_of_daemon]}, 2),
        ({"instanceIds": [0]}, 3),
        ({"instanceIds": [0, 1], "jobName": "b"}, 2),
        ({"taskIds": ids}, len(ids)),
        ({"statuses": ["ASSIGNED", "ASSIGNED"]}, len(ids)),
        ({"statuses": ["PENDING"], "slaveHosts": ["h1"]}, 0),
        ({"limit": 4}, 4),
        ({"offset": 4, "limit": 4}, 2),
        ({"offset": 9}, 0),
    ]:
        assert len(server.tasks(**query)) == count, query
    pages = [task["assignedTask"]["taskId"] for first in (0, 2, 4) for task in server.tasks(offset=first, limit=2)]
    assert len({*pages}) == 6


def test_reason_of_waiting(server, scheduler):
    (task,) = server.tasks()
    name = task["assignedTask"]["taskId"]
    assert server.result("getPendingReason", query={"role": "www-data"}) == {
        "reasons": [{"taskId": name, "reason": ""}]
    }
    scheduler.place([offer(cpus=0.01)])
    (reason,) = server.result("getPendingReason", query={"jobKeys": [KEY]})["reasons"]
    assert reason == {"taskId": name, "reason": "Insufficient: CPU (more than the capacity of any agent)"}
    launch(scheduler)
    assert server.result("getPendingReason", query={}) == {"reasons": []}


def test_configuration_is_filled_in(server):
    least = {name: TASK[name] for name in ("job", "executorConfig", "resources")}
    made = server.result("populateJobConfig", description={**JOB, "taskConfig": least})["taskConfig"]
    assert (made["isService"], made["tier"], made["production"], made["owner"]) == (
        False,
        "preemptible",
        False,
        {"user": "me"},
    )
    assert {*made} >= {*TASK}
    assert len(server.tasks()) == 1


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        ({"container": {"docker": {"image": "x"}}}, "Not supported by the embedded scheduler: Docker containers"),
        ({"container": {"mesos": {"image": {"docker": {"name": "x", "tag": "1"}}}}}, "container images"),
        ({"mesosFetcherUris": [{"value": "http://x"}]}, "mesosFetcherUris"),
        ({"resources": [*TASK["resources"], {"numGpus": 1}]}, "GPUs"),
        ({"executorConfig": {"name": "other", "data": "{}"}}, "the executor other"),
        ({"tier": "gold"}, "Unknown tier 'gold'"),
        ({"tier": ""}, "Unknown tier ''"),
        ({"job": {**KEY, "name": "another"}}, "does not match the key in taskConfig"),
        ({"resources": [{"numCpus": 1.0}]}, "ramMb must be a finite number of at least 0.001, got 0"),
        ({"executorConfig": None}, "Malformed task.executorConfig"),
    ],
)
def test_what_cannot_be_done_is_refused_by_name(server, change, reason):
    for call in ("createJob", "populateJobConfig"):
        assert reason in refusal(server.call(call, description={**JOB, "taskConfig": {**TASK, **change}}))
    assert len(server.tasks()) == 1


def test_what_has_no_effect_is_said(server):
    job = {**JOB, "taskConfig": {**TASK, "priority": 5, "tier": "preferred", "partitionPolicy": {"reschedule": False}}}
    (said,) = server.call("createJob", description=job)["details"]
    assert said == {"message": "Ignored by the embedded scheduler: priority, partitionPolicy"}
    assert server.tasks(jobName="web")[0]["assignedTask"]["task"]["production"] is True


def test_only_a_launched_task_is_forced_to_finish(server):
    server.call("createJob", description={**JOB, "taskConfig": {**TASK, "isService": False}, "instanceCount": 1})
    task_id = server.tasks(jobName="web")[0]["assignedTask"]["taskId"]
    assert "launched" in refusal(server.call("forceTaskState", taskId=task_id, status="FINISHED"))
    server.turn(1)
    assert "FINISHED" in refusal(server.call("forceTaskState", taskId=task_id, status="FAILED"))
    assert server.call("forceTaskState", taskId=task_id, status="FINISHED")["responseCode"] == "OK"
    assert [task["status"] for task in server.tasks(jobName="web")] == ["FINISHED"]


def test_missing_arguments_and_calls_are_named(server):
    assert server.call("killTasks", message="x")["responseCode"] == "ERROR"
    assert "'job'" in server.call("killTasks", message="x")["details"][0]["message"]
    assert "snapshot is not supported" in refusal(server.call("snapshot"))
    assert "cron" in refusal(server.call("createJob", description={**JOB, "cronSchedule": "* * * * *"}))


# --- the cluster -----------------------------------------------------------------------------------------------------


def test_hosts_and_backups(server, scheduler):
    launch(scheduler)
    hosts = {"hosts": {"hostNames": ["h1", "unknown"]}}
    for call, mode in (
        ("maintenanceStatus", "NONE"),
        ("startMaintenance", "SCHEDULED"),
        ("drainHosts", "DRAINING"),
        ("endMaintenance", "NONE"),
    ):
        assert server.result(call, **hosts) == {"statuses": [{"host": "h1", "mode": mode}]}
    assert server.call("drainHosts")["responseCode"] == "ERROR"
    assert server.result("listBackups") == {"backups": []}
    assert "result" not in server.call("performBackup")
    assert server.result("listBackups") == {"backups": ["scheduler-backup-2020-01-01-00-00"]}


def test_pages_that_others_tools_read(server, scheduler):
    def page(name):
        status, text, _headers = get(f"{server.url}/{name}")
        assert status == 200
        return json.loads(text)

    scheduler.place([offer("h2", cpus=0.01)])
    (name,) = scheduler.store.tasks
    waits = {
        "name": "www-data/prod/hello",
        "taskIds": [name],
        "penaltyMs": 0,
        "reason": "[Insufficient: CPU (more than the capacity of any agent)]",
    }
    assert page("pendingtasks") == [waits]
    launch(scheduler)
    server.call("drainHosts", hosts={"hostNames": ["h1"]})
    server.call("startMaintenance", hosts={"hostNames": ["h2"]})
    assert page("maintenance") == {"DRAINED": [], "SCHEDULED": ["h2"], "DRAINING": {"h1": [name]}}
    assert page("tiers")["tiers"][page("tiers")["default"]] == {"preemptible": True, "revocable": False}
    server.program.state = "STORAGE_PREPARED"
    assert {get(f"{server.url}/{path}")[0] for path in ("pendingtasks", "maintenance", "tiers")} == {307}


def test_two_hundred_megabytes_are_refused_at_once(server):
    """While they are still being sent."""
    with socket.create_connection(server.server.server_address, 5) as connection:
        connection.sendall(
            f"POST /api HTTP/1.1\r\nContent-Type: {wire.JSON}\r\nContent-Length: 200000000\r\n\r\n".encode()
        )
        assert b"Request body too large: the limit is 4194304 bytes" in connection.recv(1000) + connection.recv(1000)


@pytest.mark.parametrize(
    ("chunks", "status"),
    [(b"1\r\n{\r\n1\r\n}\r\n0\r\n\r\n", 200), (b"2\r\n{}\r\n", 400), (b"1\r\n{\r\n400000\r\n", 413)],
)
def test_a_body_may_come_in_chunks(server, chunks, status):
    head = b"POST /apibeta/getJobs HTTP/1.1\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"
    with socket.create_connection(server.server.server_address, 5) as connection:
        connection.sendall(head + chunks)
        connection.shutdown(socket.SHUT_WR)
        assert int(connection.recv(100).split()[1]) == status


def test_a_failed_backup_is_counted(server):
    def full_disk(_directory, _keep):
        raise OSError("No space left on device")

    assert json.loads(get(f"{server.url}/vars.json")[1])["scheduler_backup_failed"] == 0
    server.scheduler.store.backup = full_disk
    with pytest.raises(OSError, match="No space"):
        type(server.scheduler).backup(server.scheduler)
    assert json.loads(get(f"{server.url}/vars.json")[1])["scheduler_backup_failed"] == 1


def test_metrics_have_the_size_of_the_jobs_and_its_limit(server):
    server.turn(1)
    values = json.loads(get(f"{server.url}/vars.json")[1])
    assert (6000 < values["jobs_used_bytes"] < 12000, values["jobs_limit_bytes"]) == (True, 32_000_000)


def test_metrics_wait_for_a_scheduler_that_hangs_but_not_for_paced_writes(server):
    """status gives this page 3 seconds, and a large job's restart pauses longer than that."""
    with server.scheduler.lock:
        with pytest.raises(TimeoutError):
            urllib.request.urlopen(f"{server.url}/vars.json", timeout=0.3)
        server.scheduler.store.due = time.monotonic() + 600
        assert json.loads(get(f"{server.url}/vars.json")[1])["task_store_PENDING"] == 1


def test_metrics_of_earlier_releases_are_there(server):
    values = json.loads(get(f"{server.url}/vars.json")[1])
    names = {"jvm_uptime_secs", "http_500_responses_events", "zk_connection_state_CONNECTED", "task_store_RUNNING"}
    assert names <= {*values}
    assert values["flag_cluster_name"] == "example"
    assert "secret" not in str(values)
