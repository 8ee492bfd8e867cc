# SPDX-License-Identifier: GPL-3.0-or-later
# ruff: noqa: F811 - a fixture that is imported has its name again as an argument
"""Tasks whose processes run in an image. The tests make their own; no registry is asked but one of theirs."""

import fcntl
import json
import math
import multiprocessing
import os
import re
import signal
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from aurora.executor import images, job, settings, store
from conftest import kill_processes, named, until
from power_cut import mount_disk
from small_image import save
from test_executor import agent, checks, execute, shell, thrift  # noqa: F401 - fixtures are among them

TOOLS = ["/bin/bash", "/usr/bin/cat", "/usr/bin/id", "/usr/bin/ls"]
UNSAID = "latest"  # the tag of a name without one
INSIDE = "/mnt/mesos/sandbox"
WAIT = "until [ -e over ]; do read -t 0.1 <> <(:); done; true"  # without a program
PROCESS = {"name": "p", "cmdline": "true"}


def image(name="shop/web", tag="7", **more):
    return {"image": {"name": name, "tag": tag}, **more}


@pytest.fixture
def shelf(open_path):
    """The flags with which an executor takes images from a directory that has one."""
    variables = ["PATH=/usr/bin:/bin", "COLOUR=red", "HOME=/nowhere", "LD_PRELOAD=/evil.so"]
    save(open_path / "shelf/shop/web:7.tar", *TOOLS, files={"etc/release": "small\n"}, variables=variables)
    yield ["--images", f"--image-registry={open_path}/shelf", f"--image-directory={open_path}/images"]
    assert str(open_path) not in Path("/proc/self/mountinfo").read_text()


def log(program, name="stdout", process="p", run=0):
    return (program.sandbox / f".logs/{process}/{run}/{name}").read_text()


def ended(agent, program, state="TASK_FINISHED"):
    """Wait for the task's end; return what the agent is told of it."""
    assert program.wait(60) == 0
    last = agent.updates[-1]
    assert last["state"] == state, (last, (program.sandbox.parent / "executor.log").read_text())
    return last["message"]


def test_process_runs_in_the_image_as_the_role(agent, execute, shelf):
    command = "cat /etc/release; id -un; pwd; echo $HOME $COLOUR $MESOS_SANDBOX; ls /dev/null /etc/shadow; echo x >made"
    program = execute({"name": "p", "cmdline": command}, flags=shelf, container=image())
    ended(agent, program)
    assert log(program).splitlines() == ["small", "www-data", INSIDE, f"{INSIDE} red {INSIDE}", "/dev/null"]
    assert "/etc/shadow" in log(program, "stderr")
    assert (program.sandbox / "made").owner() == "www-data"
    assert not (program.sandbox.parent / "image").exists()  # what was written elsewhere is gone


def test_volumes_and_variables_of_docker(agent, execute, shelf, open_path):
    """As the role may: it writes where it could without an image, and reads no more than there."""
    for name, mode in (("open", 0o777), ("closed", 0o700)):
        (open_path / name).mkdir()
        (open_path / name).chmod(mode)
    parameters = [
        {"name": "env", "value": "COLOUR=blue=green"},
        {"name": "volume", "value": f"{open_path}/open:/data/rw"},
        {"name": "v", "value": f"{open_path}/open:/data/ro:ro"},
        {"name": "net", "value": "host"},
    ]
    command = "echo $COLOUR; echo y >/data/rw/file; cat /data/ro/file; echo z >/data/ro/file || echo read-only"
    container = {"docker": {"image": "shop/web:7", "parameters": parameters}}
    program = execute({"name": "p", "cmdline": command}, flags=shelf, container=container)
    ended(agent, program)
    assert log(program).splitlines() == ["blue=green", "y", "read-only"]


def test_volume_that_the_role_cannot_read_fails_the_task(agent, execute, shelf, open_path):
    (open_path / "closed").mkdir(mode=0o700)
    volumes = [{"container_path": "/data", "host_path": f"{open_path}/closed", "mode": "RO"}]
    program = execute(PROCESS, flags=shelf, container=image(volumes=volumes))
    assert "closed does not exist or is not readable by www-data" in ended(agent, program, "TASK_FAILED")


def test_health_is_asked_inside(agent, execute, shelf):
    check = checks(timeout=10, shell=shell("cat /etc/release >>seen"))
    program = execute({"name": "p", "cmdline": WAIT}, flags=shelf, container=image(), health_check_config=check)
    until("the check has passed", lambda: "TASK_RUNNING" in agent.states())
    (program.sandbox / "over").touch()
    ended(agent, program)
    assert set((program.sandbox / "seen").read_text().splitlines()) == {"small"}


def test_links_of_an_image_lead_into_the_image(agent, execute, shelf, open_path):
    victim = open_path / "victim"
    victim.mkdir()
    links = {"etc": "usr", "mnt": str(victim), "proc": "/../../../../.." + str(victim)}
    save(open_path / "shelf/bad:1.tar", "/bin/bash", links=links)
    program = execute(PROCESS, flags=shelf, container=image("bad", "1"))
    assert "File exists" in ended(agent, program, "TASK_FAILED")
    assert list(victim.iterdir()) == []


def test_program_of_an_image_makes_nobody_root(agent, execute, shelf, open_path):
    files = {"bin/rootly": (Path("/usr/bin/id").read_bytes(), 0o4777)}
    save(open_path / "shelf/bad:1.tar", "/bin/bash", "/usr/bin/id", files=files)
    command = f"/bin/rootly -u; >>/bin/rootly; >ready; {WAIT}"
    program = execute({"name": "p", "cmdline": command}, flags=shelf, container=image("bad", "1"))
    until("the process runs", (program.sandbox / "ready").exists)
    copied = program.sandbox.parent / "image/upper/bin/rootly"  # by opening it
    assert copied.exists()
    with pytest.raises(PermissionError):
        subprocess.run([copied], user="www-data", group="www-data", extra_groups=[], check=False)
    (program.sandbox / "over").touch()
    ended(agent, program)
    assert log(program) == "33\n"


def test_image_with_a_simple_shell(agent, execute, shelf, open_path):
    save(open_path / f"shelf/tiny:{UNSAID}.tar", "/bin/sh")
    first = {"name": "first", "cmdline": "echo export RESULT=hello >.thermos_profile"}
    second = {"name": "p", "cmdline": "echo $RESULT"}
    orders = {"constraints": [{"order": ["first", "p"]}]}
    program = execute(first, second, flags=shelf, container={"image": "tiny"}, task=orders)
    ended(agent, program)
    assert log(program) == "hello\n"


def test_image_without_a_shell_fails_the_task(agent, execute, shelf, open_path):
    save(open_path / "shelf/none:1.tar", "/usr/bin/id")
    program = execute(PROCESS, flags=shelf, container=image("none", "1"))
    assert "the image has no working /bin/bash or /bin/sh" in ended(agent, program, "TASK_FAILED")


def test_killed_executor_leaves_nothing_mounted(agent, execute, shelf, open_path):
    """The agent ends its processes; what was mounted goes with them (the fixture looks)."""
    waits = {"name": "p", "cmdline": "echo >ready; read <> <(:)"}
    program = execute(waits, flags=shelf, container=image())
    until("the process runs", (program.sandbox / "ready").exists)
    program.send_signal(signal.SIGKILL)
    program.wait()
    kill_processes(named(str(open_path), "environ") + named(INSIDE, "environ"))
    until("no process is left", lambda: not named(INSIDE, "environ"))


def test_image_that_the_agent_has_brought(agent, execute, open_path):
    """Mesos mounts it read-only in the task's directory, and needs no leave of ours."""
    files = open_path / "taskfs"
    save(open_path / "image.tar", *TOOLS)
    with_layer = ["tar", "-xOf", open_path / "image.tar", "layer.tar"]
    files.mkdir()
    layer = subprocess.run(with_layer, capture_output=True, check=True).stdout
    subprocess.run(["tar", "-xC", files], input=layer, check=True)
    assigned = {"taskId": "t", "slaveHost": "h", "instanceId": 0, "assignedPorts": {}}
    text = '{"task": {"processes": [{"name": "p", "cmdline": "cat /data/file; ls -d /taskfs"}]}, "lifecycle": {}}'
    (open_path / "file").write_text("x\n")
    volume = {"containerPath": "/data", "hostPath": str(open_path), "mode": "RO"}
    container = {"mesos": {"image": {"docker": {"name": "shop/web", "tag": "7"}}, "volumes": [volume]}}
    job = {"role": "www-data", "environment": "prod", "name": "hello"}
    config = {"job": job, "executorConfig": {"name": "AuroraExecutor", "data": text}, "container": container}
    data = thrift({**assigned, "task": config})
    program = execute({"name": "p", "cmdline": ""}, data=data)
    assert "Failed processes: p" in ended(agent, program, "TASK_FAILED")  # by ls
    assert log(program) == "x\n"


# --- what a job asks for ---------------------------------------------------------------------------------------------


def wanted(text=None, **container):
    config = {"job": {"role": "www-data"}, "container": container}
    config["executorConfig"] = {"data": json.dumps({"task": {"processes": [PROCESS]}, "container": text})}
    given = job.read(thrift({"taskId": "t", "slaveHost": "h", "instanceId": 0, "task": config}), "h")
    return images.wanted(given)


def test_names_of_images():
    digest = "registry:5000/a/b@sha256:" + "0" * 64
    assert wanted(image()).name == "shop/web:7"
    assert wanted({"image": digest, "parameters": []}).name == digest
    told = wanted(image(), mesos={"image": {"docker": {"name": "other", "tag": "1"}}})
    assert (told.name, told.brought) == ("other:1", True)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ({"image": "a", "parameters": [{"name": "privileged", "value": "true"}]}, "parameter privileged=true"),
        ({"image": "a", "parameters": [{"name": "volume", "value": "named:/data"}]}, "parameter volume=named:/data"),
        ({"image": "a", "parameters": [{"name": "env", "value": "HOME"}]}, "parameter env=HOME"),
        ({"image": {"name": "a", "image_id": "sha512-0"}}, "AppcImage"),
        ({"image": {"name": "../../etc/a", "tag": "1"}}, "not a valid image name"),
        ({"image": {"name": "a"}}, "container.image is missing tag"),
        (image(volumes=[{"container_path": "/a/../..", "host_path": "/a", "mode": "RW"}]), "invalid volume path"),
        (image(volumes=[{"container_path": "/a", "host_path": "a", "mode": "RW"}]), "invalid volume path 'a'"),
        ("shop/web:7", "invalid container 'shop/web:7'"),
    ],
)
def test_what_cannot_be_done_is_refused_by_name(text, reason):
    with pytest.raises(job.JobError, match=re.escape(reason)):
        wanted(text)


def test_image_for_docker_itself_is_refused():
    with pytest.raises(job.JobError, match="mesos_slave_images"):
        wanted(None, docker={"image": "a"})


def test_image_without_leave_is_refused(agent, execute):
    program = execute(PROCESS, container=image())
    assert "image support is disabled on this cluster. Set mesos_slave_images" in ended(agent, program, "TASK_FAILED")


# --- bringing them ---------------------------------------------------------------------------------------------------


class Registry(BaseHTTPRequestHandler):
    """Has the image in self.server.layout, as `skopeo copy … dir:` writes one; wants a login for private ones."""

    protocol_version = "HTTP/1.1"

    def do_GET(self):
        *_, name, kind, what = f"//{self.path}".split("/")
        file = {"manifests": "manifest.json", "blobs": what.partition(":")[2]}.get(kind)
        layout = self.server.zstd if name == "zstd" else self.server.layout
        status, data = 200, b"{}"
        if name == "private":
            status, data = 401, b'{"errors": [{"code": "UNAUTHORIZED", "message": "authentication required"}]}'
        elif name == "lost":
            status, data = 404, b'{"errors": [{"code": "MANIFEST_UNKNOWN", "message": "manifest unknown"}]}'
        elif file:
            data = (layout / file).read_bytes()
        kind = json.loads(data)["mediaType"] if file == "manifest.json" and status == 200 else "application/json"
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_HEAD = do_GET

    def log_message(self, *_arguments):
        pass


@pytest.fixture(scope="module")
def registry(tmp_path_factory):
    directory = tmp_path_factory.mktemp("registry")
    save(directory / "image.tar", "/bin/bash", files={"etc/release": "served\n"}, variables=["A=b=c"])
    copy = ["skopeo", "copy", "--quiet", "--format=oci", "--dest-compress", f"docker-archive:{directory}/image.tar"]
    server = ThreadingHTTPServer(("127.0.0.1", 0), Registry)
    server.layout, server.zstd = directory / "gzip", directory / "zstd"
    for layout in (server.layout, server.zstd):
        subprocess.run([*copy, f"--dest-compress-format={layout.name}", f"dir:{layout}"], check=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()


def store_of(registry, directory, stopped=lambda: None, limit=2**30):
    return store.Store(settings.Images(True, registry, str(directory), limit), directory, stopped)


@pytest.mark.system
def test_tasks_that_ask_at_once_unpack_once(registry, tmp_path, capsys):
    with ThreadPoolExecutor(3) as tasks:
        found = {*tasks.map(lambda _: store_of(registry, tmp_path / "images").bring("shop/web:7").files, range(3))}
    assert [(place / "etc/release").read_text() for place in found] == ["served\n"]
    assert capsys.readouterr().err.count(" unpacked shop/") == 1
    again = store_of(registry, tmp_path / "images").bring("shop/other")  # the same under another name
    assert (again.files, again.variables) == (*found, {"A": "b=c"})
    assert (tmp_path / "images").stat().st_mode & 0o777 == 0o700


@pytest.mark.system
def test_a_task_that_was_about_to_unpack_takes_the_image_that_another_has_unpacked(registry, tmp_path, monkeypatch):
    late, first = store_of(registry, tmp_path / "images"), store_of(registry, tmp_path / "images")
    lock, brought = late.lock, []

    def overtaken(name, place, kind):
        if kind == fcntl.LOCK_EX:
            brought.append(first.bring(name))
            monkeypatch.setattr(store, "BRING", 1 - store.ANSWER)
        return lock(name, place, kind)

    late.lock = overtaken
    assert [late.bring("shop/web:7")] == brought


@pytest.mark.parametrize("kind", ["gzip", "zstd"])
@pytest.mark.system
def test_layers_may_be_packed_either_way(registry, tmp_path, kind):
    manifest = ["skopeo", "inspect", "--raw", "--tls-verify=false", f"docker://{registry[7:]}/{kind}:1"]
    served = json.loads(subprocess.run(manifest, capture_output=True, check=True).stdout)
    assert [layer["mediaType"].rpartition("+")[2] for layer in served["layers"]] == [kind]
    found = store_of(registry, tmp_path).bring(f"{kind}:1")
    assert (found.files / "etc/release").read_text() == "served\n"


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("lost:1", "not found in the registry."),
        ("private:1", "not found in the registry, or access denied."),
        ("127.0.0.1:1/a:1", "the registry is not responding."),
    ],
)
@pytest.mark.system
def test_image_that_cannot_be_had(registry, tmp_path, name, reason):
    with pytest.raises(job.JobError) as refused:
        store_of(registry, tmp_path).bring(name)
    assert str(refused.value) == f"Task initialization failed: cannot use image {name}: {reason}"


@pytest.mark.system
def test_registry_that_does_not_answer(tmp_path, monkeypatch):
    monkeypatch.setattr(store, "ANSWER", 0.5)
    with socket.create_server(("127.0.0.1", 0)) as deaf:
        address = f"http://127.0.0.1:{deaf.getsockname()[1]}"
        with pytest.raises(job.JobError, match=r"skopeo timed out after 0\.5 s"):
            store_of(address, tmp_path).bring("a:1")
        with pytest.raises(job.Stopped):
            store_of(address, tmp_path, stopped=lambda: True).bring("a:1")


@pytest.mark.system
def test_unused_images_go_when_there_are_too_many(tmp_path):
    shelf, directory = tmp_path / "shelf", tmp_path / "images"
    for name in ("one", "two", "three"):
        save(shelf / f"{name}:{UNSAID}.tar", "/bin/sh", files={"name": name})

    def names():
        return {(place / "files/name").read_text() for place in directory.glob("sha256-*")}

    user = multiprocessing.get_context("fork").Process(target=store_of(str(shelf), directory).bring, args=["one"])
    user.start()
    user.join()
    store_of(str(shelf), directory, limit=0).bring("two")
    assert names() == {"two"}
    store_of(str(shelf), directory, limit=0).bring("three")
    assert names() == {"two", "three"}  # both are in use, by this program


def bring_in_another_program(*arguments, name):
    user = multiprocessing.get_context("fork").Process(target=store_of(*arguments).bring, args=[name])
    user.start()
    user.join()
    assert user.exitcode == 0


@pytest.mark.system
def test_unpacked_image_survives_a_power_cut(tmp_path):
    save(tmp_path / f"one:{UNSAID}.tar", files={"name": "one"})
    with mount_disk() as disk:
        bring_in_another_program(str(tmp_path), disk.path / "images", name="one")
        (place,) = disk.path.glob("images/sha256-*")
        handle = os.open(place, os.O_RDONLY)
        os.fsync(handle)  # as the journal does after some seconds: it has the names, and none of the content
        os.close(handle)
        assert disk.list_lost() == []


@pytest.mark.system
@pytest.mark.parametrize("marker", [b"", bytes(60)], ids=["empty", "zeros"])
def test_image_that_a_power_cut_has_emptied_is_unpacked_again_or_removed(tmp_path, marker):
    shelf, directory = tmp_path / "shelf", tmp_path / "images"
    for name in ("one", "two"):
        save(shelf / f"{name}:{UNSAID}.tar", files={"name": name})
        bring_in_another_program(str(shelf), directory, name=name)
    for place in directory.iterdir():
        (place / "about").write_bytes(marker)
        (place / "files/name").write_text("")
    files = store_of(str(shelf), directory).bring("one").files
    assert ((files / "name").read_text(), [*directory.iterdir()]) == ("one", [files.parent])


@pytest.mark.system
def test_slow_or_failing_sync_fails_no_task(tmp_path, monkeypatch):
    save(tmp_path / f"one:{UNSAID}.tar", files={"name": "one"})
    first, second = (store_of(str(tmp_path), tmp_path / "images") for _task in range(2))
    run, waiting = first.run, []

    def run_slowly(name, limit, command):
        if command[0] != "sync":
            return run(name, limit, command)
        assert limit == math.inf
        monkeypatch.setattr(store, "BRING", -store.ANSWER)  # the second task has no time left
        waiting.append(tasks.submit(second.bring, name))
        return run(name, limit, ["sh", "-c", "sleep 2; exit 1"])

    first.run = run_slowly
    with ThreadPoolExecutor(1) as tasks:
        assert first.bring("one") == waiting[0].result()


@pytest.mark.system
def test_full_disk_makes_room_before_it_fails(tmp_path):
    shelf, directory = tmp_path / "shelf", tmp_path / "images"
    for name, size in (("one", 3), ("two", 3), ("big", 20)):
        save(shelf / f"{name}:{UNSAID}.tar", files={name: os.urandom(size * 2**20)})
    directory.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", directory], check=True)
    try:
        for name in ("one", "two"):
            user = multiprocessing.get_context("fork").Process(
                target=store_of(str(shelf), directory).bring, args=[name]
            )
            user.start()
            user.join()
            assert [(place / "files" / name).exists() for place in directory.glob("sha256-*")] == [True]
        with pytest.raises(job.JobError, match="the agent's disk is full"):
            store_of(str(shelf), directory).bring("big")
        assert [*directory.glob("sha256-*/*")] == []
    finally:
        subprocess.run(["umount", "--lazy", directory], check=True)
