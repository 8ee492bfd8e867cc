# SPDX-License-Identifier: GPL-3.0-or-later
"""What stays when a component's files are deleted."""

import re
from pathlib import Path
from types import SimpleNamespace

from ansible_collections.aurora.cluster.plugins.module_utils._paths import delete

ROLES = Path(__file__).parents[4] / "roles"


def test_the_directory_of_a_components_programs_goes_with_its_last_file(tmp_path):
    text = "".join(path.read_text() for path in ROLES.glob("*/vars/**/*.yml"))
    files = [tmp_path / name for name in re.findall(r"path: /(usr/local/lib/cluster-\S+\.py)$", text, re.MULTILINE)]
    library = tmp_path / "usr/local/lib"
    for file in (*files, library / "cluster-master/of-the-user"):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.touch()
    assert (library / "cluster-scheduler").is_dir()
    delete(SimpleNamespace(check_mode=False), [*map(str, files)])
    assert sorted(path.name for path in library.rglob("*")) == ["cluster-master", "of-the-user"]
