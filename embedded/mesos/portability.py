# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the compiled files need nothing that Debian 12 lacks, whichever system compiled them."""

from __future__ import annotations

import pathlib
import re

from packing import UnsuitableSystem, run

# The newest symbol versions of Debian 12. DEPENDS demands the packages that have them.
NEWEST = {"GLIBC": (2, 36), "GLIBCXX": (3, 4, 30), "CXXABI": (1, 3, 13), "GCC": (12, 0, 0)}
# Versions of Debian 12 that are names. OpenSSL 1.0's are those of the package's own shim.
NAMED = {"GLIBC_ABI_DT_RELR", "SASL2", "CURL_OPENSSL_4", "OPENSSL_1.0.0", "OPENSSL_1.0.1", "OPENSSL_1.0.2"}
# Dependency -> its libraries that the files may be linked to. SASL's modules and OpenSSL 3 are loaded at run time.
DEPENDS = {
    "libc6 (>= 2.36)": (
        "libc.so.6",
        "libm.so.6",
        "libdl.so.2",
        "librt.so.1",
        "libpthread.so.0",
        "ld-linux-x86-64.so.2",
    ),
    "libstdc++6 (>= 12)": ("libstdc++.so.6",),
    "libgcc-s1 (>= 12)": ("libgcc_s.so.1",),
    "zlib1g": ("libz.so.1",),
    "libsvn1": ("libsvn_delta-1.so.1", "libsvn_subr-1.so.1"),
    "libapr1 | libapr1t64": ("libapr-1.so.0",),
    "libsasl2-2": ("libsasl2.so.2",),
    "libsasl2-modules": (),
    "libcurl4 | libcurl4t64": ("libcurl.so.4",),
    "libssl3 | libssl3t64": (),
}


def write_depends(control: str) -> str:
    """Return a control file with the libraries' packages in its dependencies."""
    return control.replace("@LIBRARIES@", ", ".join(DEPENDS))


def is_available(version: str) -> bool:
    family, _separator, number = version.partition("_")
    if family in NEWEST and re.fullmatch(r"\d+(\.\d+)*", number):
        return tuple(map(int, number.split("."))) <= NEWEST[family]
    return version in NAMED


def find_unmet_needs(file: pathlib.Path, libraries: set[str]) -> list[str]:
    """Return the libraries and symbol versions that a file needs in vain, each version with its symbols."""
    headers = run("env", "LC_ALL=C", "objdump", "--private-headers", file)
    unmet = [name for name in re.findall(r"^ +NEEDED +(\S+)", headers, re.MULTILINE) if name not in libraries]
    references = headers.partition("Version References:")[2]
    for version in re.findall(r"^ +0x\w+ 0x\w+ \d+ (\S+)", references, re.MULTILINE):
        if not is_available(version):
            symbols = re.findall(rf"(\S+)@{re.escape(version)}$", run("nm", "-D", file), re.MULTILINE)
            unmet.append(f"{version} ({', '.join(symbols)})" if symbols else version)
    return unmet


def is_compiled(file: pathlib.Path) -> bool:
    with file.open("rb") as stream:
        return stream.read(4) == b"\x7fELF"


def check_files(root: pathlib.Path) -> None:
    """Refuse the tree of a package that would install on Debian 12 and then not start."""
    files = sorted(file for file in root.rglob("*") if file.is_file())
    libraries = {file.name for file in files}.union(*DEPENDS.values())
    problems = [
        f"{file.name} needs {', '.join(unmet)}"
        for file in files
        if not file.is_symlink() and is_compiled(file) and (unmet := find_unmet_needs(file, libraries))
    ]
    if problems:
        raise UnsuitableSystem(
            f"a package compiled on this system would not start on Debian 12 ({'; '.join(problems)}); build it on Debian 12 or 13"
        )
