# SPDX-License-Identifier: GPL-3.0-or-later
"""Where links on a scheduler's pages lead in a secured cluster: to the observer, which asks for a login there."""

import json
import os
import ssl
import subprocess
import urllib.error
import urllib.request

import pytest
from aurora.common import mesos
from conftest import free_port, get, until
from test_observer import write_ours
from test_security import certificates

HERE, THERE = "127.0.0.1", "127.0.0.2"
ANN, BOB = {"Authorization": mesos.basic("ann", "x:ü")}, {"Authorization": mesos.basic("bob", "y")}


@pytest.fixture
def observe(installed, tmp_path):
    """Start the program as on an agent with these settings; return its port."""
    started = []

    def run(**settings):
        write_ours(tmp_path / "agent", "t1")
        logins = tmp_path / "logins.json"
        logins.write_text(json.dumps({"credentials": [{"principal": "ann", "secret": "x:ü"}]}))
        port = free_port()
        command = [installed / "usr/sbin/thermos_observer", f"--mesos-root={tmp_path}/agent", f"--ip={HERE}"]
        environment = {**os.environ, "OBSERVER_LOGINS": str(logins), "OBSERVER_LOGIN_IP": THERE, **settings}
        started.append(subprocess.Popen([*command, f"--port={port}"], env=environment))
        until("it listens", lambda: {get(f"http://{address}:{port}/health")[0] for address in (HERE, THERE)} == {200})
        return port

    yield run
    for program in started:
        program.terminate()
        program.wait(50)


def test_others_log_in_and_its_own_machine_need_not(observe, tmp_path):
    port = observe()
    link = f"http://{THERE}:{port}/task/t1"
    status, _text, headers = get(link)
    assert (status, headers["WWW-Authenticate"]) == (401, 'Basic realm="Thermos observer"')
    assert (get(link, headers=BOB)[0], get(link, headers=ANN)[0]) == (401, 200)
    assert get(f"http://{THERE}:{port}/health")[0] == 200
    assert get(f"http://{HERE}:{port}/task/t1")[0] == 200
    logins = tmp_path / "logins.json"
    logins.write_text(
        json.dumps({"credentials": [{"principal": "bob", "secret": "y"}]})
    )  # as after a change of passwords
    assert (get(link, headers=BOB)[0], get(link, headers=ANN)[0]) == (200, 401)
    logins.write_text("{")
    assert get(link, headers=BOB)[0] == 503


@pytest.mark.parametrize(("local_login", "answer"), [("required", b"401"), ("", b"200")])
def test_only_root_reads_without_a_login_on_its_own_machine(observe, local_login, answer):
    """The role of this task is not declared."""
    port = observe(OBSERVER_LOCAL_LOGIN=local_login)

    def ask_as_task(path, headers):
        program = f"import http.client as h; c = h.HTTPConnection('{HERE}', {port}); c.request('GET', '/{path}', headers={headers}); print(c.getresponse().status)"
        return subprocess.check_output(["/usr/bin/python3", "-c", program], user=65534, cwd="/", env={}).strip()

    for path in ("", "task/t1", "rawtask/t1", "j/task_ids"):
        assert (ask_as_task(path, {}), ask_as_task(path, ANN)) == (answer, b"200"), path
        assert get(f"http://{HERE}:{port}/{path}")[0] == 200
    assert ask_as_task("task/t1", BOB) == answer
    assert (ask_as_task("health", {}), ask_as_task("vars.json", {})) == (b"200", b"200")


def test_a_link_leads_to_tls(observe, tmp_path):
    """Aurora's pages know no other links than those with http."""
    certificates(tmp_path)
    (tmp_path / "own.pem").write_text((tmp_path / "cert.pem").read_text() + (tmp_path / "key.pem").read_text())
    port = observe(OBSERVER_CERTIFICATE=str(tmp_path / "own.pem"))
    status, _text, headers = get(f"http://{THERE}:{port}/task/t1?a=b", headers=ANN)
    assert (status, headers["Location"]) == (307, f"https://{THERE}:{port}/task/t1?a=b")
    trusting = ssl.create_default_context(cafile=tmp_path / "ca.pem")

    def read(headers):
        request = urllib.request.Request(f"https://{THERE}:{port}/task/t1", headers=headers)
        with urllib.request.urlopen(request, timeout=50, context=trusting) as answer:
            return answer.read().decode()

    assert "Task t1" in read(ANN)
    with pytest.raises(urllib.error.HTTPError, match="401"):
        read({})
    with pytest.raises(urllib.error.URLError, match="certificate verify failed"):  # which stops nothing
        urllib.request.urlopen(f"https://{THERE}:{port}/", timeout=50)
    assert "Task t1" in read(ANN)
