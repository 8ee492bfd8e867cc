# SPDX-License-Identifier: GPL-3.0-or-later
# ruff: noqa: F811 - a fixture that is imported has its name again as an argument
"""Unpack with a URL, from the job file to the files in the sandbox."""

import hashlib
import io
import json
import os
import socket
import stat
import subprocess
import tarfile
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from agent import AgentServer, assign, launch
from aurora.common import mesos
from aurora.executor.archives import download, extract, program
from aurora.executor.archives.launch import ArchiveError
from conftest import until
from test_executor import thrift
from test_executor_images import image, shelf  # noqa: F401 - fixtures are among them
from test_job_files import described
from test_job_roles import declared  # noqa: F401 - a fixture

JOB = """
task = SequentialTask(processes=[%s, Process(name="run", cmdline="src/app/run")], resources=Resources(cpu=1, ram=MB, disk=MB))
jobs = [Job(cluster="example", role="www-data", environment="prod", name="app", task=task)]
"""


def pack_tar(*entries, compression="gz"):
    """An entry is (name, content) or (name, type, target)."""
    with tarfile.open(fileobj=(file := io.BytesIO()), mode=f"w:{compression}") as archive:
        for name, content, *target in entries:
            member = tarfile.TarInfo(name)
            if target:
                member.type, member.linkname, content = content, target[0], b""
            member.size, member.mode = len(content), 0o4777
            archive.addfile(member, io.BytesIO(content))
    return file.getvalue()


def pack_zip(*entries, system=3):
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        for name, content, *target in entries:
            member = zipfile.ZipInfo(name)
            member.create_system, member.external_attr = system, (stat.S_IFLNK if target else 0o4777) << 16
            archive.writestr(member, target[0] if target else content)
    return file.getvalue()


APP = pack_tar(("app/run", b"#!/bin/bash\necho it runs\n"))
SUM = hashlib.sha256(APP).hexdigest()


class Files(BaseHTTPRequestHandler):
    """Takes the next of the server's answers: a status, an address to redirect to, or a part of the archive."""

    def do_GET(self):
        self.server.logins.append(self.headers["Authorization"])
        answer = self.server.answers.pop(0) if self.server.answers else 404
        self.send_response({int: answer, str: 302, bytes: 200}[type(answer)])
        if isinstance(answer, str):
            self.send_header("Location", answer)
        if isinstance(answer, bytes) and "no-length" not in self.path:
            self.send_header("Content-Length", str(len(APP)))
        self.end_headers()
        self.wfile.write(answer if isinstance(answer, bytes) else b"")

    def log_message(self, *_words):
        pass


@pytest.fixture
def serve():
    servers = []

    def start(*answers, host="127.0.0.1", port=0):
        servers.append(made := ThreadingHTTPServer((host, port), Files))
        made.answers, made.logins, made.url = [*answers], [], f"http://{host}:{made.server_port}/app.tar.gz"
        threading.Thread(target=made.serve_forever, args=[0.01], daemon=True).start()
        return made

    yield start
    for made in servers:
        made.shutdown()
        made.server_close()


@pytest.fixture
def read_job(config, tmp_path):
    def read(call):
        (tmp_path / "app.aurora").write_text(JOB % call)
        found = described(config, tmp_path / "app.aurora", "example/www-data/prod/app")
        return json.loads(found["taskConfig"]["executorConfig"]["data"])

    return read


@pytest.fixture
def run_job(installed, open_path):
    """Each call runs one more task on the same agent, with the packaged executor."""

    def run(said, role="www-data", flags=()):
        (place := open_path / f"slaves/{len([*open_path.glob('slaves/*')])}").mkdir(parents=True)
        mock = AgentServer(launch(thrift(assign(said, role))))
        try:
            command = [installed / "usr/share/aurora/bin/thermos_executor.pex", *flags]
            subprocess.run(command, env={**os.environ, **mock.environment(place)}, check=True, timeout=200)
        finally:
            mock.close()
        return SimpleNamespace(message=mock.updates[-1]["message"], states=mock.states(), sandbox=place / "sandbox")

    return run


def test_agent_downloads_once_for_each_role(serve, read_job, run_job, declared, shelf, open_path):
    files = serve(503, APP)
    job = read_job(f'Unpack("{files.url}", sha256="{{{{sum}}}}", login="key", into="src").bind(sum="{SUM.upper()}")')
    for done in (run_job(job), run_job({**job, "container": image()}, flags=shelf)):
        assert (done.message, files.logins) == ("Task finished.", ["Bearer grain"] * 2)
        assert (done.sandbox / ".logs/run/0/stdout").read_text() == "it runs\n"
        assert done.states == ["TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"]
        assert {path.owner() for path in done.sandbox.rglob("*")} == {"www-data"}
    assert "the role has no secret key" in run_job(job, "daemon").message
    [copy] = open_path.glob("archives/*/*")
    copy.write_bytes(b"damaged")
    files.answers.append(APP)
    assert (run_job(job).message, copy.read_bytes()) == ("Task finished.", APP)
    assert "HTTP 404" in run_job(read_job(f'Unpack("{files.url}?version=2", sha256="{SUM}", into="src")')).message


def compose_checks(command, grace=0):
    times = {"initial_interval_secs": grace, "interval_secs": 0.25, "timeout_secs": 50}
    return {"health_checker": {"shell": {"shell_command": command}}, **times}


def test_download_does_not_use_up_the_grace(serve, read_job, run_job, open_path, monkeypatch):
    def count_checks():
        return sum(len(file.read_text()) for file in open_path.glob("slaves/0/sandbox/checks"))

    def answer_late(handler, answer=Files.do_GET):
        during.append(until("the grace would be over", lambda: count_checks() > 4 and count_checks()))
        answer(handler)

    during = []
    monkeypatch.setattr(Files, "do_GET", answer_late)
    job = read_job(f'Unpack("{serve(APP).url}", sha256="{SUM}")')
    job["task"]["processes"][1]["cmdline"] = "exec sleep 1000"
    done = run_job({**job, "health_check_config": compose_checks('echo >>"$HOME/checks"; false', grace=0.75)})
    assert (done.sandbox / "app/run").exists(), done.message
    assert done.message.startswith("Failed health check!")
    assert count_checks() - during[0] >= 4, "three forgiven checks, and the last one"


def test_download_arrives_as_one_executable_file(serve, read_job, run_job):
    pex = b"#!/usr/bin/python3\n" + pack_zip(("__main__.py", b"print('it runs')"))
    source = f'"{serve(pex).url}?no-length", sha256="{hashlib.sha256(pex).hexdigest()}"'
    assert 'add file="NAME" to Unpack' in run_job(read_job(f"Unpack({source})")).message
    done = run_job(read_job(f'Unpack({source}, into="src/app", file="{{{{program}}}}").bind(program="run")'))
    file = done.sandbox / "src/app/run"
    assert (done.message, file.read_bytes(), file.owner()) == ("Task finished.", pex, "www-data")
    assert (done.sandbox / ".logs/run/0/stdout").read_text() == "it runs\n"


def test_one_file_must_fit_into_the_disk(tmp_path):
    with pytest.raises(ArchiveError, match="disk of 9 bytes"):
        extract.copy_file(io.BytesIO(APP), tmp_path, ".", "app", 9)


def test_jar_keeps_its_stored_command_and_gets_a_warning(read_job, capsys):
    url = "https://files.invalid/a.jar"
    job = read_job(f'Unpack("{url}", sha256="{SUM}")')
    assert job["task"]["processes"][0]["cmdline"] == f"aurora-executor-unpack {url} {SUM} '' ."
    assert "add file=" in capsys.readouterr().err
    read_job(f'Unpack("{url}", sha256="{SUM}", file="a.jar")')
    assert "add file=" not in capsys.readouterr().err


def test_failed_health_check_names_the_unfinished_download(read_job, run_job):
    checks = compose_checks('mkdir "$HOME/passes-once"')
    with socket.create_server(("127.0.0.1", 0)) as silent:
        job = read_job(f'Unpack("http://127.0.0.1:{silent.getsockname()[1]}/a", sha256="{SUM}")')
        assert "Process unpack was still downloading" in run_job({**job, "health_check_config": checks}).message


def test_wrong_checksum_fails_the_task_by_name(serve, read_job, run_job, open_path):
    url = serve(APP).url
    done = run_job(read_job(f'Unpack("{url}?signature=x", sha256="{"0" * 64}")'))
    assert done.message == (
        f"Failed processes: unpack (exit code 1). Cannot unpack {url}: wrong checksum: its sha256 is {SUM}, "
        f"but the job expects {'0' * 64}."
    )
    assert (os.listdir(done.sandbox), [*open_path.glob("archives/*/*")]) == ([".logs"], [])
    assert "TASK_RUNNING" not in done.states, "an update would go on to the next instance"


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        ('"https://files.invalid/a"', "sha256 must be the 64 digits"),
        ('"https://files.invalid/a", name="run"', "give each process its own name="),
        pytest.param(f'"file:///a", sha256="{SUM}"', "must begin with http", id="file"),
        (f'"https://ann:hush@files.invalid/a", sha256="{SUM}"', "move its login to a secret"),
        (f'"https://files.invalid/a", sha256="{SUM}", login="ann:hush"', "the name of a secret"),
        (f'"https://files.invalid/a", sha256="{SUM}", login="../other/key"', "the name of a secret"),
        pytest.param(f'"https://files.invalid/a", sha256="{SUM}", file="bin/a"', "without a directory", id="path"),
        ('"https://files.invalid/a", file=True', "the name that the download gets"),
        ('"https://files.invalid/a", hidden=[".a"]', "only for a directory"),
    ],
)
def test_client_refuses_what_cannot_work(config, read_job, arguments, said):
    with pytest.raises(config.ConfigError, match=said) as error:
        read_job(f"Unpack({arguments})")
    assert "hush" not in str(error.value)


@pytest.mark.parametrize("other", ["host", "port"])
def test_login_follows_a_redirect_only_on_its_server(serve, other):
    first, file = serve("/moved"), io.BytesIO()
    second = serve("/again", APP, **({"host": "127.0.0.2", "port": first.server_port} if other == "host" else {}))
    first.answers.append(second.url)
    download.download_file(first.url, "Bearer x", file, 1000, SUM)
    assert (first.logins, second.logins, file.getvalue()) == (["Bearer x"] * 2, [None] * 2, APP)


def test_only_temporary_failures_are_repeated(serve, monkeypatch):
    monkeypatch.setattr(download, "PAUSES", (0, 0))
    download.download_file(serve(APP[:20], 429, APP).url, "", file := io.BytesIO(), 1000, SUM)
    assert file.getvalue() == APP
    for answers, said in [
        ([500] * 3, "failed 3 times.*HTTP 500"),
        ([404], "HTTP 404$"),
        ([401], "login"),
        ([], "disk of 9"),
    ]:
        with pytest.raises(ArchiveError, match=said):
            download.download_file(serve(*answers, APP).url, "", file, 9, SUM)


def test_cut_download_without_a_length_is_repeated(serve, monkeypatch):
    monkeypatch.setattr(download, "PAUSES", (0, 0))
    download.download_file(f"{serve(APP[:20], b'', APP).url}?no-length", "", file := io.BytesIO(), 1000, SUM)
    assert file.getvalue() == APP
    with pytest.raises(ArchiveError, match=f"failed 3 times: wrong checksum: its sha256 is {SUM}, .* 0{{64}}$"):
        download.download_file(f"{serve(APP, APP, APP).url}?no-length", "", file, 1000, "0" * 64)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_secret_is_read_as_people_save_it(tmp_path, encoding):
    (tmp_path / "login").write_text("ann:p@ss: word\r\n", encoding)
    assert download.read_login(str(tmp_path), "login") == mesos.basic("ann", "p@ss: word")


ENTRIES = [("./bin/café", b"text"), ("link", tarfile.SYMTYPE, "bin/café")]
FORMATS = {f"tar {kind}": pack_tar(*ENTRIES, compression=kind) for kind in ("", "gz", "bz2", "xz")}
FORMATS |= {"zip": pack_zip(*ENTRIES), "zip of Windows": pack_zip(("bin\\café", b"text"), ENTRIES[1], system=0)}
FORMATS["hard link"] = pack_tar(ENTRIES[0], ("link", tarfile.LNKTYPE, "bin/café"))


@pytest.mark.parametrize("name", FORMATS)
def test_files_keep_their_links_and_stay_executable(tmp_path, name):
    extract.extract_archive(io.BytesIO(FORMATS[name]), tmp_path, ".", 100)
    assert ((tmp_path / "link").read_text(), (tmp_path / "bin/café").stat().st_mode & 0o7722) == ("text", 0o700)


@pytest.mark.parametrize(
    ("packers", "entries", "said"),
    [
        ([pack_tar, pack_zip], [("../outside", b"x")], "'../outside' leaves the sandbox"),
        ([pack_tar, pack_zip], [("TOP/outside", b"x")], "/outside' leaves"),
        ([pack_tar, pack_zip], [("up", tarfile.SYMTYPE, ".."), ("up/outside", b"x")], "'up/outside' leaves"),
        ([pack_tar, pack_zip], [("a", tarfile.SYMTYPE, "b/.."), ("b", tarfile.SYMTYPE, ".")], "'a' leaves"),
        ([pack_tar], [("hard", tarfile.LNKTYPE, "../outside")], "'hard' leaves"),
        ([pack_tar], [("pipe", tarfile.FIFOTYPE, "")], "'pipe' is no file"),
        ([pack_tar, pack_zip], [("a", b"x" * 60), ("b", b"x" * 60)], "larger than the task's disk"),
        ([pack_tar], [("a/" * 1500 + "b", b"")], "more than 100 levels"),
        ([lambda: pack_tar(("a", b""), compression="")[:512] + b"x" * 512], [], "a header is damaged"),
        ([pack_tar], [], "is empty"),
        ([lambda: b"<html>"], [], "no zip or tar archive"),
    ],
)
def test_bad_archive_is_refused_and_changes_nothing_outside(tmp_path, packers, entries, said):
    (tmp_path / "outside").write_text("unchanged")
    for pack in packers:
        data = pack(*[(name.replace("TOP", str(tmp_path)), *rest) for name, *rest in entries])
        with pytest.raises(ArchiveError, match=said):
            extract.extract_archive(io.BytesIO(data), tmp_path / pack.__name__, ".", 100)
    assert (tmp_path / "outside").read_text() == "unchanged"


def test_cache_keeps_the_most_recently_used_archives_that_fit(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for used, (name, size) in enumerate({"old": 40, "former": 40, "present": 40, "huge": 200}.items()):
        (tmp_path / name).write_bytes(bytes(size))
        os.utime(name, (used, used))
    program.trim_cache(100)
    assert sorted(os.listdir()) == ["former", "present"]


def test_unpacked_service_that_only_crashes_fails_the_task_by_name(serve, read_job, run_job):
    job = read_job(f'Unpack("{serve(APP).url}", sha256="{SUM}")')
    job["task"]["processes"][1].update(cmdline="ulimit -c 0; kill -SEGV $$", min_duration=0)
    done = run_job({**job, "service": True})
    assert (done.message, len(os.listdir(done.sandbox / ".logs/run"))) == ("Failed processes: run (signal SIGSEGV)", 3)
