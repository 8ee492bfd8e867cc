# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a packed module in a fork of a process that has imported Ansible's library already. This saves more than half of a small task.

ansible_cache.py adds this text to Ansible's wrapper of each module, so it runs where the module runs, and needs only the standard library.
The first module starts the server, which ends when it has been idle for a while. The server imports only what every module imports anyway.
The module and the collection's code are loaded from the module's own archive, as always.
"""

from __future__ import annotations

# A client must start quickly. What only the server needs is imported there.
import _socket
import binascii
import marshal
import os
import sys

DIRECTORY = "/run/aurora-cluster-tests"  # only root may enter it
IDLE = 30  # seconds
READ_AT_START = ("PYTHON", "LANG", "LC_", "LD_", "TZ")


def delegate(version: str, zip_data: str, params: str, **arguments: object) -> None:
    """Run a module in a server, and exit with its status. If there is no server, start one for the next module, and return."""
    # The module that supervises `async` tasks has arguments. The pretended machines of tests/layouts have imported Ansible themselves.
    if os.geteuid() != 0 or sys.argv[1:] or "ansible" in sys.modules:
        return
    # A fork cannot take these over from its client, so clients that differ in them have different servers.
    variables = sorted(item for item in os.environ.items() if item[0].startswith(READ_AT_START))
    namespaces = [os.readlink(f"/proc/self/ns/{name}") for name in ("mnt", "net", "pid", "uts")]
    path = f"{DIRECTORY}/{binascii.crc32(repr((version, sys.executable, variables, namespaces)).encode()):x}"
    archive = binascii.a2b_base64(zip_data)
    module = {name: arguments[name] for name in ("profile", "module_fqn", "extensions")}
    ask(path, archive, {**module, "json_params": params.encode()})
    if child := os.fork():
        os.waitpid(child, 0)
        return
    os.setsid()
    if os.fork():
        os._exit(0)
    run(serve(path, archive))


def ask(path: str, archive: bytes, module: dict) -> None:
    """Exit with the status of the module, if a server accepts it."""
    connection = _socket.socket(_socket.AF_UNIX)
    os.umask(umask := os.umask(0))
    alive = os.pipe()  # the server's fork learns from it when this process ends
    files = b"".join(number.to_bytes(4, sys.byteorder) for number in (0, 1, 2, alive[0]))
    try:
        connection.connect(path)
        connection.sendmsg([b"\n"], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, files)])
        connection.sendall(marshal.dumps((archive, module, dict(os.environb), os.getcwd(), umask)))
        connection.shutdown(_socket.SHUT_WR)
        os._exit(int(connection.recv(16) or 1))
    except OSError:  # there is no server, or it has ended without reading this
        connection.close()


def unpacked(archive: bytes) -> str:
    """Write a module's archive to a temporary file, and import from that file from now on."""
    import tempfile

    tempfile.tempdir = None
    with tempfile.NamedTemporaryFile(prefix="ansible_", suffix="_payload.zip", delete=False) as file:
        file.write(archive)
    former, sys.path[0] = sys.path[0], file.name
    for name, package in sys.modules.items():
        if name.partition(".")[0] == "ansible" and "__path__" in vars(package):
            package.__path__ = [place.replace(former, file.name) for place in package.__path__]
    return file.name


def serve(path: str, archive: bytes):
    """Fork for each client. A fork returns its connection, and the server exits when it is idle."""
    for number in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), number)
    os.closerange(3, 1024)
    os.chdir("/")
    first = unpacked(archive)
    import gc
    import signal
    import socket

    import ansible.module_utils._internal._ansiballz._loader  # noqa: F401 # it imports ansible.module_utils.basic

    os.remove(first)
    gc.disable()
    gc.freeze()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    os.makedirs(DIRECTORY, mode=0o700, exist_ok=True)
    own = f"{path}.{os.getpid()}"
    with socket.create_server(own, family=socket.AF_UNIX) as listener:
        listener.settimeout(IDLE)
        os.rename(own, path)
        while True:
            try:
                connection = listener.accept()[0]
            except OSError:
                os.remove(path)
                os._exit(0)
            if not os.fork():
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                return connection
            connection.close()


def run(connection) -> None:
    """Run the module that a client sends, with the client's files, directory and environment. This process exits when the module does."""
    import atexit
    import fcntl
    import socket

    from ansible.module_utils._internal._ansiballz import _loader

    rights = connection.recvmsg(1, socket.CMSG_SPACE(16), socket.MSG_CMSG_CLOEXEC)[1][0][2]
    *standard, alive = memoryview(rights).cast("i")
    for number, file in enumerate(standard):
        os.dup2(file, number)
        os.close(file)
    # If the client is killed, SIGIO ends this process.
    fcntl.fcntl(alive, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(alive, fcntl.F_SETFL, os.O_ASYNC)
    wanted = connection.makefile("rb").read()
    archive, module, environment, directory, umask = marshal.loads(wanted)  # noqa: S302 # only root can connect
    os.environb.clear()
    os.environb.update(environment)
    os.chdir(directory)
    os.umask(umask)
    path, status = unpacked(archive), 1

    @atexit.register  # so it runs after the module's own clean-up
    def answer() -> None:
        os.remove(path)
        sys.stdout.flush()
        sys.stderr.flush()
        connection.sendall(b"%d" % status)
        os._exit(0)

    # A module may fork. Its forks must not answer.
    os.register_at_fork(after_in_child=lambda: (atexit.unregister(answer), connection.close()))
    try:
        _loader.run_module(modlib_path=path, **module)
    except SystemExit as end:
        status = 1 if isinstance(end.code, str) else end.code or 0
        raise
