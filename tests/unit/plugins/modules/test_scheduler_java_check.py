# SPDX-License-Identifier: GPL-3.0-or-later
"""Start scripts that would run Java without the correction for the ZooKeeper client of 0.26 and 0.27."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.modules.scheduler_java_check import find_problem


@pytest.fixture
def check(tmp_path):
    """Return a function that checks scripts. In them, @ stands for a directory with Java 8 and Java 17."""
    for name, version in {"8": "1.8.0_402", "17": "17.0.9"}.items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "release").write_text(f'IMPLEMENTOR="Debian"\nJAVA_VERSION="{version}"\n')
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/java").symlink_to(tmp_path / "17/bin/java")
    for name in ("bin", "lib"):
        (tmp_path / "aurora" / name).mkdir(parents=True)

    def run(script, wrapper="", client="3.4.14", starter=True):
        (tmp_path / f"aurora/lib/zookeeper-{client}.jar").touch()
        scripts = {tmp_path / "bin/wrapper": wrapper, tmp_path / "aurora/bin/aurora-scheduler": script}
        for path, text in scripts.items():
            path.write_text(f"#!/bin/sh\n{text.replace('@', str(tmp_path))}\n")
        return find_problem([str(path) for path in scripts], str(tmp_path / "17"), starter)

    return run


@pytest.mark.parametrize(
    "script",
    [
        'exec "$JAVA_HOME/bin/java" -classpath x Main',
        "# not @/bin/java\nexec java -cp x Main",
        'if [ -n "${JAVA_HOME}" ]; then java=${JAVA_HOME}/bin/java; else java=@/bin/java; fi',
        "exec @/8/bin/java -jar x",
        "JAVA_HOME=@/8\nexec $JAVA_HOME/bin/java",
    ],
)
def test_a_script_that_works_passes(check, script):
    assert check(script) == ""


@pytest.mark.parametrize(
    "script", ['exec "@/bin/java" -cp x Main', 'export JAVA_HOME="@/17"\nexec $JAVA_HOME/bin/java', "exec java -jar x"]
)
def test_a_script_that_avoids_the_starter_is_refused(check, script):
    assert "bin/aurora-scheduler (aurora_scheduler_program) would run Java 17 (" in check(script)


def test_a_wrapper_is_read_too(check):
    assert "bin/wrapper (aurora" in check("exec $JAVA_HOME/bin/java", wrapper="export JAVA_HOME=@/17")


def test_another_client_runs_on_any_java(check):
    assert check("exec @/bin/java", client="3.4.8") == ""


def test_without_the_starter_the_remedy_is_a_variable(check):
    assert "Set aurora_scheduler_java_home" in check("exec $JAVA_HOME/bin/java", starter=False)
