# SPDX-License-Identifier: GPL-3.0-or-later
"""The build refuses compiled files that Debian 12 could not start."""

import subprocess

import portability
import pytest
from packing import UnsuitableSystem


def link_program(directory, library, version):
    """Return the tree of a package whose program needs one symbol of a library, in this version."""
    root = directory / "root"
    root.mkdir()
    (directory / "library.c").write_text("void novelty(void) {}\n")
    (directory / "library.map").write_text(f"{version} {{ global: novelty; }};\n")
    (directory / "program.c").write_text("void novelty(void);\nvoid _start(void) { novelty(); }\n")
    linker = f"-Wl,--version-script=library.map,-soname,{library}"
    for arguments in (
        ("-shared", "library.c", linker, "-o", "library.so"),
        ("program.c", "library.so", "-o", "root/program"),
    ):
        subprocess.run(["gcc", "-nostdlib", "-fPIC", *arguments], cwd=directory, check=True)
    return root


@pytest.mark.parametrize(
    ("library", "version"),
    [
        ("libc.so.6", "GLIBC_2.38"),
        ("libc.so.6", "GLIBC_ABI_GNU2_TLS"),
        ("libstdc++.so.6", "GLIBCXX_3.4.32"),
        ("libstdc++.so.6", "CXXABI_1.3.15"),
        ("libgcc_s.so.1", "GCC_13.0.0"),
    ],
)
def test_a_version_that_debian_12_lacks_is_refused_with_its_symbol(tmp_path, library, version):
    with pytest.raises(UnsuitableSystem, match=rf"Debian 12 \(program needs {version} \(novelty\)\)"):
        portability.check_files(link_program(tmp_path, library, version))


@pytest.mark.parametrize("version", ["GLIBC_2.36", "GLIBC_2.4", "GLIBCXX_3.4.30"])
def test_versions_of_debian_12_pass(tmp_path, version):
    portability.check_files(link_program(tmp_path, "libc.so.6", version))


def test_a_library_that_no_dependency_has_is_refused(tmp_path):
    with pytest.raises(UnsuitableSystem, match=r"program needs libc\.musl-x86_64\.so\.1"):
        portability.check_files(link_program(tmp_path, "libc.musl-x86_64.so.1", "GLIBC_2.4"))
