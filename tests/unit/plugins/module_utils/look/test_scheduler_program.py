# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's own scheduler and the embedded one, told apart by their programs."""

from __future__ import annotations

import io
import tarfile
import zipfile

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import scheduler_program
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages.scheduler_kind import scheduler_kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.identity import changed_identity
from members import member

START_SCRIPT = (
    '#!/bin/sh\n# start script\nif [ -n "$JAVA_HOME" ] ; then JAVACMD="$JAVA_HOME/bin/java"\nfi\nexec "$JAVACMD" "$@"\n'
)


def archive():
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as files:
        files.writestr("__main__.py", "print('scheduler')")
    return b"#!/usr/bin/python3\n" + packed.getvalue()


@pytest.mark.parametrize(
    ("content", "found"),
    [
        (archive(), "embedded"),
        (START_SCRIPT.encode(), "java"),
        (b"#!/usr/bin/python3\nprint('a wrapper of somebody')\n", ""),
        (b"\x7fELF", ""),
        (None, ""),
    ],
)
def test_a_unit_tells_by_the_program_that_it_starts(tmp_path, content, found):
    program, unit = tmp_path / "aurora-scheduler", tmp_path / "aurora-scheduler.service"
    if content is not None:
        program.write_bytes(content)
    unit.write_text(f"[Service]\nExecStartPre=+/bin/sh -c 'true'\nExecStart={program} $AURORA_FLAGS\n")
    assert scheduler_program.started_by(str(unit)) == str(program)
    assert scheduler_program.of_program(str(program)) == found


def test_where_no_unit_is_there_is_no_program(tmp_path):
    assert scheduler_program.started_by(str(tmp_path / "aurora-scheduler.service")) == ""


@pytest.mark.parametrize(
    ("arguments", "found"),
    [
        (("package", "0.22.0+embedded10"), "embedded"),
        (("package", "0.22.0+embedded*"), "embedded"),
        (("package", "0.25.0-1"), "java"),
        (("package", "0.22.*"), ""),
        (("package", "0.22.*", {}, "/opt/jdk8"), "java"),
        (("archive", "0.22.0+embedded10"), "java"),
        (("none", "0.22.0+embedded10"), ""),
    ],
)
def test_an_inventory_tells_by_method_and_version(arguments, found):
    assert scheduler_kind(*arguments) == found


@pytest.mark.parametrize(("file", "found"), [("lib/aurora-0.25.0.jar", "java"), ("bin/other", "embedded")])
def test_an_archive_on_the_controller_tells_by_what_it_holds(tmp_path, file, found):
    path = tmp_path / "aurora-scheduler.tar"
    with tarfile.open(path, "w") as packed:
        for name in ("bin/aurora-scheduler", file):
            packed.addfile(tarfile.TarInfo(f"aurora-scheduler/{name}"))
    assert scheduler_kind("archive", "", {}, "", str(path)) == found


def swap(**seen):
    """What the plan says of a scheduler whose jobs the wanted one could not read."""
    item = {"setting": "kind", "value": "embedded", "program": "/usr/sbin/aurora-scheduler", "while_unset": True}
    item |= {"variable": "aurora_scheduler_install_method", "what": "the kind of scheduler", "stake": "", "change": ""}
    there = member("aurora_scheduler", kind="java", program="/usr/sbin/aurora-scheduler", **seen)
    there["wanted"]["identity"] = [item]
    return changed_identity(there, True, "")[0]


def test_one_kind_of_scheduler_does_not_take_the_place_of_the_other():
    assert "the kind of scheduler from java to embedded" in swap(packages={"prog": "0.99-1"})[0]
    assert swap() == []  # the very program that runs, however it came there
