# SPDX-License-Identifier: GPL-3.0-or-later
"""A pretended machine: a root directory, a network and processes of its own, where Ansible's modules really run.

    python machine.py DIRECTORY NAME=ADDRESS...

Programs and files are this computer's, seen through an overlay, so a change stays in it. Only what
takes a real machine is pretended: systemd (systemd.py), apt, the cluster's daemons (daemons.py), and the modules in ANSWERS.
"""

from __future__ import annotations

import _imp
import ctypes
import hashlib
import json
import marshal
import os
import pwd
import re
import runpy
import shlex
import signal
import socket
import subprocess
import sys
import traceback
import types
import zipimport
from pathlib import Path

sys.path[:0] = [str(Path(__file__).parents[1]), str(Path(__file__).parents[2] / "collections")]

from ansible.module_utils import basic, common, facts, service, urls
from ansible.module_utils._internal._ansiballz import _loader
from layouts import daemons, systemd

LOADED = (basic, common, facts, service, urls)  # most modules need them, and loading takes long
LIBC = ctypes.CDLL(None, use_errno=True)
NAMESPACES = 0x20000 | 0x4000000 | 0x20000000 | 0x40000000  # mounts, names, processes, network
DIE_WITH_PARENT = 1
HERE = Path("/run/layouts")
PYTHON = "/usr/libexec/layouts/python3"
STATUS = Path("/var/lib/dpkg/status")
OS_RELEASE = 'ID=debian\nVERSION_ID="12"\nPRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\n'
USERS = (
    "root:x:0:0::/root:/bin/sh\nadmin:x:1000:1000::/home/admin:/bin/sh\nwww-data:x:33:33::/var/www:/usr/sbin/nologin\nnobody:x:65534:65534::/:/bin/false\n"
    "prometheus:x:106:106::/var/lib/prometheus:/usr/sbin/nologin\n"
)
# What a package's programs look like where it matters to a module.
PROGRAMS = {
    "aurora-scheduler": {"/usr/sbin/aurora-scheduler": "#!/usr/bin/python3\nPK"},
    "aurora-executor": {"/usr/share/aurora/bin/thermos_executor.pex": "#!/bin/sh\n"},
    "aurora-tools": {"/usr/bin/aurora": "#!/bin/sh\n"},
    **{
        name: {f"/etc/systemd/system/{name}.service": "[Service]\n"}
        for name in ("haproxy", "prometheus", "prometheus-alertmanager", "prometheus-node-exporter")
    },
}


def mount(*words: object) -> None:
    subprocess.run(["mount", *map(str, words)], check=True)


def build(directory: Path, name: str) -> None:
    """Make the root directory, and go there."""
    root = directory / "root"
    for place in (
        "etc/apt/sources.list.d",
        "etc/systemd/system",
        "var/lib/dpkg/info",
        "var/log",
        "run/systemd/system",
        "run/layouts/units",
        "proc",
        "sys",
        "dev",
        "usr",
    ):
        (root / place).mkdir(parents=True)
    for place, mode in {"root": 0o700, "home/admin": 0o755, "tmp": 0o1777, "var/tmp": 0o1777}.items():
        (root / place).mkdir(parents=True)
        (root / place).chmod(mode)
    os.chown(root / "home/admin", 1000, 1000)
    for place in ("bin", "sbin", "lib", "lib64"):
        (root / place).symlink_to(f"usr/{place}")
    for place in ("alternatives", "ssl", "nsswitch.conf", "ld.so.cache"):
        if Path("/etc", place).exists():
            subprocess.run(["cp", "-a", f"/etc/{place}", root / "etc"], check=True)
    files = {
        "etc/os-release": OS_RELEASE,
        "etc/passwd": USERS,
        "etc/group": re.sub(r"(?m)^(\w[\w-]*:x):\d+:(\d+):.*$", r"\1:\2:", USERS).replace("nobody:", "nogroup:"),
        "etc/hostname": f"{name}\n",
        "etc/hosts": f"127.0.0.1\tlocalhost\n127.0.1.1\t{name}\n",
        "etc/machine-id": f"{abs(hash(name)):032x}"[:32] + "\n",
        "var/lib/dpkg/status": "",
        "etc/systemd/system/ssh.service": "[Service]\n",
        "run/layouts/units/ssh.service": "{}",
    }
    for path, text in files.items():
        (root / path).write_text(text)
    upper = directory / "usr"
    for place in ("bin", "libexec/layouts", "local/sbin", "sbin"):
        (upper / place).mkdir(parents=True)
    subprocess.run(["cp", "--dereference", Path("/usr/bin/python3"), upper / "libexec/layouts/python3"], check=True)
    asking = Path(__file__).with_name("stand_in.py").read_text()
    python = Path("/usr/bin/python3").resolve().name
    for program in {*HANDLERS, python} - {"ssh"}:
        # Before others of that name; Ansible takes a Python where it usually is.
        file = upper / ("bin" if program.startswith("python") else "local/sbin") / program
        file.write_text(f"#!{PYTHON} -IS\n{asking}")
        file.chmod(0o755)
    (upper / "sbin/nft").symlink_to("../local/sbin/nft")
    (directory / "work").mkdir()
    mount(
        "-t", "overlay", "overlay", "-o", f"lowerdir=/usr,upperdir={upper},workdir={directory / 'work'}", root / "usr"
    )
    (root / "run/layouts/cluster").mkdir()
    mount("--bind", directory.parent / "cluster", root / "run/layouts/cluster")
    for place in {sys.prefix, *({sys.base_prefix} if not sys.base_prefix.startswith("/usr") else ())}:
        (root / place.lstrip("/")).mkdir(parents=True)
        mount("--bind", place, root / place.lstrip("/"))
    mount("--rbind", "/dev", root / "dev")
    mount("-t", "proc", "proc", root / "proc")
    os.chroot(root)
    os.chdir("/")


# --- programs -------------------------------------------------------------------------------------------------------------------------------------


def log_in(_name: str, user: str, command: str) -> int:
    """Run what ssh was asked for."""
    known = pwd.getpwnam(user)
    environment = {
        "HOME": known.pw_dir,
        "USER": user,
        "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin",
        "SSH_CONNECTION": "192.0.2.254 50000 192.0.2.1 22",
    }
    return subprocess.run(
        ["/bin/sh", "-c", command],
        user=known.pw_uid,
        group=known.pw_gid,
        env=environment,
        cwd=known.pw_dir,
        check=False,
    ).returncode


def sudo(_name: str, *words: str) -> int:
    """Ask for the password, as for a user who may become root with it."""
    if "-n" in words:
        sys.stderr.write("sudo: a password is required\n")
        return 1
    sys.stderr.write(words[words.index("-p") + 1])
    sys.stderr.flush()
    given = b""
    while not given.endswith(b"\n"):
        given += os.read(0, 1)
    if given != b"open sesame\n":
        sys.stderr.write("Sorry, try again.\n")
        return 1
    return subprocess.run(
        words[words.index("-u") + 2 :], env={**os.environ, "HOME": "/root", "USER": "root"}, check=False
    ).returncode


def compile_once(path: str, source: bytes, _module: str) -> types.CodeType:
    """Compile a file of a packed module that no machine has compiled yet."""
    kept = HERE / "cluster/compiled" / hashlib.sha256(source).hexdigest()
    try:
        code = marshal.loads(kept.read_bytes())  # noqa: S302 # written below
        _imp._fix_co_filename(code, path)
    except (OSError, EOFError):
        code = compile(source, path, "exec", dont_inherit=True)
        kept.write_bytes(marshal.dumps(code))
        kept.chmod(0o644)
    return code


def python(_name: str, *words: str) -> int:
    """Run a module in this process, which has loaded already what most of them need."""
    if words and not words[0].startswith("/"):
        return subprocess.run([PYTHON, *words], check=False).returncode
    source = Path(words[0]).read_bytes() if words else sys.stdin.buffer.read()
    sys.argv, sys.executable = [words[0] if words else "", *words[1:]], "/usr/bin/python3"
    for name in [name for name in sys.modules if name.startswith(("ansible_collections", "layouts", "doubles"))]:
        del sys.modules[name]  # the module brings its own
    if "Package: python3-bcrypt\n" in STATUS.read_text():
        sys.modules["bcrypt"] = types.SimpleNamespace(gensalt=lambda _rounds: b"", hashpw=lambda *_given: b"pretended")
    real = runpy.run_module

    def run(mod_name: str, **more: object) -> object:
        module = mod_name.rpartition(".")[2]
        with open(HERE / "cluster/modules", "a", encoding="utf-8") as calls:
            calls.write(f"{module}\n")
        answer = ANSWERS.get(module)
        if not answer:
            return real(mod_name, **more)
        print(json.dumps(answer(json.loads(basic._ANSIBLE_ARGS)["ANSIBLE_MODULE_ARGS"])))
        raise SystemExit(0)

    _loader.runpy.run_module = run
    zipimport._compile_source = compile_once
    exec(compile(source, "<module>", "exec"), {"__name__": "__main__"})  # noqa: S102 # it is Ansible's
    return 0


def add_users(_name: str, *words: str) -> int:
    """systemd-sysusers, which some computers with Debian have not."""
    for kind, name, *rest in (shlex.split(word) for word in words if not word.startswith("-")):
        for file, line in {
            "group": f"{name}:x:{{}}:\n",
            "passwd": f"{name}:x:{{0}}:{{0}}::{rest[2] if len(rest) > 2 else '/'}:/usr/sbin/nologin\n",
        }.items():
            text = Path("/etc", file).read_text()
            if re.search(f"(?m)^{re.escape(name)}:", text) or (kind == "g" and file == "passwd"):
                continue
            sys.stderr.write(f"Creating {file} '{name}'.\n")
            if "--dry-run" in words:
                continue
            given = rest[0].partition(":")[0] if rest else ""
            Path("/etc", file).write_text(text + line.format(given if given.isdigit() else 200 + text.count("\n")))
    return 0


def nft(_name: str, *words: str) -> int:
    """Keep the text of the loaded file, and filter nothing."""
    rules = HERE / "rules"
    if "--check" in words:
        return 0
    if "--file" in words:
        rules.write_text(Path(words[-1]).read_text())
    elif not rules.exists():
        sys.stderr.write("Error: No such file or directory\n")
        return 1
    elif "delete" in words:
        rules.unlink()
    elif "--json" in words:
        print('{"nftables": []}')
    else:
        print(rules.read_text())
    return 0


def apt_get(_name: str, *words: str) -> int:
    """Install and remove packages. There are never updates."""
    command, *names = [word for word in words if not word.startswith("-")]
    if command in ("install", "remove", "purge") and not {"--simulate", "--download-only"} & {*words}:
        apt({"name": names, "state": "present" if command == "install" else "absent"})
    return 0


def unshare(*_words: str) -> int:
    """Pass the trial of a task's mounts. This root directory is no mount, so the real program would fail."""
    print("private,slave")
    return 0


def nothing(*_words: str) -> int:
    return 0


HANDLERS = {
    "ssh": log_in,
    "sudo": sudo,
    "python3": python,
    "systemctl": systemd.control,
    "systemd-run": systemd.run_later,
    "systemd-sysusers": add_users,
    "nft": nft,
    "unshare": unshare,
    "apt-get": apt_get,
    **dict.fromkeys(["apt-cache", "apt-mark", "journalctl", "runuser"], nothing),
}

# --- modules that are answered ----------------------------------------------------------------------------------------------------------------------


def apt(arguments: dict) -> dict:
    """Note packages as installed, with any version that fits."""
    names = [name.partition("=") for name in arguments.get("name") or arguments.get("package") or []]
    stanzas = dict(re.findall(r"(?ms)^Package: (\S+)\n(.*?\n)\n", STATUS.read_text()))
    before = dict(stanzas)
    for name, _equals, version in names:
        stanzas.pop(name, None)
        if arguments.get("state") != "absent":
            chosen = version.replace("*", "0") or "1.0"
            stanzas[name] = (
                f"Status: install ok installed\nArchitecture: all\nMaintainer: nobody\nVersion: {chosen}\nDescription: pretended\n"
            )
            for path, text in PROGRAMS.get(name, {}).items():
                Path(path).parent.mkdir(parents=True, exist_ok=True)
                Path(path).write_text(text)
                Path(path).chmod(0o755)
    STATUS.write_text("".join(f"Package: {name}\n{text}\n" for name, text in sorted(stanzas.items())))
    return {"changed": stanzas != before, "stdout": ""}


def aurora_job(arguments: dict) -> dict:
    agent = daemons.members("mesos-agent")[0]
    return {
        "changed": True,
        "tasks": [
            {"id": "hello", "instance": 0, "status": "RUNNING", "host": agent["hostname"], "ports": {}, "message": ""}
        ],
    }


ANSWERS = {"aurora_job": aurora_job}

# ----------------------------------------------------------------------------------------------------------------------------------------------------


def serve(connection: socket.socket) -> None:
    """Do what one program was asked for, with its input and output."""
    _byte, streams, _flags, _address = socket.recv_fds(connection, 1, 3)
    data = b""
    while chunk := connection.recv(1 << 16):
        data += chunk
    words, environment, directory = marshal.loads(data)  # noqa: S302 # from stand_in.py
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    sys.stdin = os.fdopen(0, closefd=False)
    sys.stdout, sys.stderr = os.fdopen(1, "w", closefd=False), os.fdopen(2, "w", closefd=False)
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(directory)
    name = "python3" if words[0].startswith("python3") else words[0]
    try:
        status = HANDLERS[name](*words)
    except SystemExit as end:
        status = end.code if isinstance(end.code, int) else int(end.code is not None)
    for stream in (sys.stdout, sys.stderr):
        stream.flush()
    connection.sendall(bytes([status % 256]))


def run(directory: Path, name: str, address: str, ready: int) -> None:
    """Be the first process of a machine, until the program ends that started it."""
    socket.sethostname(name)
    build(directory, name)
    for command in ("link set lo up", "link set eth0 up", f"address add {address}/24 dev eth0"):
        subprocess.run(["ip", *command.split()], check=True)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    with socket.socket(socket.AF_UNIX) as door:
        door.bind(str(HERE / "socket"))
        os.chmod(HERE / "socket", 0o777)  # noqa: S103 # whoever logs in uses it
        door.listen(64)
        os.close(ready)
        while True:
            connection, _address = door.accept()
            if os.fork():
                connection.close()
                continue
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            door.close()
            try:
                serve(connection)
            except BaseException:
                traceback.print_exc()
            finally:
                os._exit(0)


def begin(number: int, directory: Path, name: str, address: str) -> int:
    """Start a machine, and return what is closed when it is ready."""
    ready, begun = os.pipe()
    go, going = os.pipe()
    if (parent := os.fork()) == 0:
        LIBC.prctl(DIE_WITH_PARENT, signal.SIGKILL)
        if LIBC.unshare(NAMESPACES):
            raise OSError(ctypes.get_errno(), "no namespaces for a machine")
        os.write(begun, b".")
        os.read(go, 1)
        if os.fork() == 0:
            LIBC.prctl(DIE_WITH_PARENT, signal.SIGKILL)
            run(directory, name, address, begun)
        os.close(begun)
        os.wait()
        os._exit(1)
    os.close(begun)
    os.read(ready, 1)
    for command in (
        f"link add machine{number} type veth peer name eth0 netns {parent}",
        f"link set machine{number} master layouts up",
    ):
        subprocess.run(["ip", *command.split()], check=True)
    os.write(going, b".")
    os.close(go)
    os.close(going)
    return ready


def main() -> None:
    directory = Path(sys.argv[1])
    machines = [word.split("=") for word in sys.argv[2:]]
    for ready in [begin(number, directory / name, name, address) for number, (name, address) in enumerate(machines)]:
        os.read(ready, 1)
    print("ready", flush=True)
    sys.stdin.read()  # until who started them is gone
    # The kernel would remove the links only some time after the machines' end, and the next test needs their names.
    for number in range(len(machines)):
        subprocess.run(["ip", "link", "delete", f"machine{number}"], check=False)


if __name__ == "__main__":
    main()
