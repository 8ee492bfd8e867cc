# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles ask for the packages that the checkout builds."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import DEFAULT, DISTRIBUTIONS

ROOT = Path(__file__).parents[3]
AURORA_VARIABLES = {
    "aurora_scheduler_package_version": "aurora_scheduler",
    "devtools_package_version": "devtools",
    "mesos_slave_executor_package_version": "mesos_slave",
}
MESOS_VARIABLES = {
    "aurora_scheduler_mesos_package_version": "aurora_scheduler",
    "mesos_master_package_version": "mesos_master",
    "mesos_slave_package_version": "mesos_slave",
}
ASK = "import revisions; print(revisions.read_aurora_version(), revisions.read_mesos_version())"


def read_sources(tree: Path) -> list[str]:
    return subprocess.check_output([sys.executable, "-c", ASK], cwd=tree / "tools", text=True).split()


def read_copies(tree: Path, variables: dict[str, str]) -> set[str]:
    copies = set()
    for variable, role in variables.items():
        specs = yaml.safe_load((tree / "roles" / role / "meta/argument_specs.yml").read_text(encoding="utf-8"))
        defaults = yaml.safe_load((tree / "roles" / role / "defaults/main.yml").read_text(encoding="utf-8"))
        copies |= {specs["argument_specs"]["main"]["options"][variable]["default"], defaults[variable]}
    return {copy for copy in copies if "{{" not in copy}  # a template takes the version of DISTRIBUTIONS


def test_each_copy_has_the_revision_of_its_source() -> None:
    aurora, mesos = read_sources(ROOT)
    assert read_copies(ROOT, AURORA_VARIABLES) == {aurora}, "run tools/revisions.py"
    assert read_copies(ROOT, MESOS_VARIABLES) | {DISTRIBUTIONS[DEFAULT].version} == {mesos}, "run tools/revisions.py"


def test_the_tool_copies_raised_revisions(tmp_path: Path) -> None:
    for directory in ("docs", "embedded", "meta", "playbooks", "plugins", "roles", "tools"):
        shutil.copytree(ROOT / directory, tmp_path / directory, symlinks=True)
    aurora, mesos = read_sources(tmp_path)
    with open(tmp_path / "embedded/aurora/aurora/__init__.py", "a", encoding="utf-8") as stream:
        stream.write('VERSION = "0.22.0+embedded999"\n')
    with open(tmp_path / "embedded/mesos/build.py", "a", encoding="utf-8") as stream:
        stream.write('RELEASE, RELEASES = "1.11.0", {"1.11.0": ("99", "")}\n')

    subprocess.run([sys.executable, tmp_path / "tools/revisions.py"], check=True, capture_output=True)

    assert read_copies(tmp_path, AURORA_VARIABLES) == {"0.22.0+embedded999"}
    assert read_copies(tmp_path, MESOS_VARIABLES) == {"1.11.0-99"}
    distributions = "plugins/plugin_utils/_inventory/mesos.py"
    before = (ROOT / distributions).read_text(encoding="utf-8")
    assert (tmp_path / distributions).read_text(encoding="utf-8") == before.replace(f'"{mesos}"', '"1.11.0-99"')
    for page in tmp_path.glob("roles/*/README.md"):
        text = page.read_text(encoding="utf-8")
        assert f"`{aurora}`" not in text
        assert f"`{mesos}`" not in text
