# SPDX-License-Identifier: GPL-3.0-or-later
"""Add byte code to executable archives: `python3 -m aurora.common.bytecode PROGRAM...`, as the packages run it at installation.

Python cannot cache byte code for an archive, and the packages cannot bring it, because it fits one version of Python.
It goes into the archive itself, because Mesos copies the executor into each sandbox. Another Python uses the sources.
"""

import marshal
import os
import shutil
import sys
import warnings
import zipfile
from importlib.util import MAGIC_NUMBER, source_hash
from pathlib import Path

UNCHECKED = (1).to_bytes(4, "little")  # PEP 552: source and byte code are replaced together


def compile_module(path: str, source: bytes) -> bytes:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # about the libraries, which nobody at this machine can change
        code = compile(source, path, "exec", dont_inherit=True, optimize=0)
    return MAGIC_NUMBER + UNCHECKED + source_hash(source) + marshal.dumps(code)


def add_bytecode(program: Path) -> None:
    """Replace the program in one step, because a task may be starting it."""
    with zipfile.ZipFile(program) as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
    if files.get("__main__.pyc", b"").startswith(MAGIC_NUMBER):
        return
    for name in [name for name in files if name.endswith(".py")]:
        files[f"{name}c"] = compile_module(f"{program}/{name}", files[name])
    new = program.with_name(f".{program.name}.new")
    try:
        with program.open("rb") as old, new.open("wb") as out:
            out.write(old.readline())  # the interpreter
            with zipfile.ZipFile(out, "w") as archive:
                for name, data in files.items():
                    archive.writestr(zipfile.ZipInfo(name, (2020, 1, 1, 0, 0, 0)), data, zipfile.ZIP_DEFLATED)
            out.flush()
            os.fsync(out.fileno())
        rights = program.stat()  # which dpkg-statoverride may have changed
        os.chown(new, rights.st_uid, rights.st_gid)
        shutil.copymode(program, new)
        new.replace(program)
    finally:
        new.unlink(missing_ok=True)


if __name__ == "__main__":
    for word in sys.argv[1:]:
        add_bytecode(Path(word))
