# SPDX-License-Identifier: GPL-3.0-or-later
"""A job file gets only the files that the operator meant to give, however it asks for them."""

from __future__ import annotations

import json
import subprocess
import tarfile

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _secret_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs import files as job_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.reach import Reach
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS

PRIVATE = ["private/note.txt", "private/settings.py", "repo/notes.txt", "repo/teams-old/a.txt"]
SECRETS = [
    "repo/keys/operator",
    "repo/.secrets/ca.key",
    "repo/client-settings/ann/example.json",
    "repo/backups/example-20261217T100000Z/manifest.json",
]
OTHERS = ["repo/teams/web.aurora", "repo/lib/sizes.py", "shared/base.aurora", "shared/base.inc", "shared/data.txt"]


def git(directory, *words):
    subprocess.run(["git", *words], cwd=directory, check=True, capture_output=True)


@pytest.fixture
def home(tmp_path):
    for name in (*PRIVATE, *SECRETS, *OTHERS):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("x = 1\n")
    git(tmp_path / "repo", "init")
    git(tmp_path / "repo", "add", "lib", "keys")
    return tmp_path


def collect(home, source="repo/teams", named=()):
    sources = [f"{home}/{source}"]
    reach = Reach(sources, [f"{home}/{name}" for name in named], [f"{home}/repo/keys"], "example")
    return job_files.collect(sources, reach)


def list_copied(bundle, home):
    """Return the files in the archive, also those of which it has only the name."""
    bundle.pack(f"{home}/files.tar", {})
    with tarfile.open(f"{home}/files.tar") as tar:
        return {member.name.removeprefix(f"root{home}/") for member in tar if member.isfile()} - {"manifest.json"}


@pytest.mark.parametrize("name", [*PRIVATE, *SECRETS])
@pytest.mark.parametrize("way", ["../../{name}", "file", "home/{name}", "/proc/self/root{home}/{name}"])
def test_no_way_leads_to_a_private_file(home, name, way):
    (home / "repo/teams/file").symlink_to(home / name)
    (home / "repo/teams/home").symlink_to("../../private/..")
    for other in ("shared/base.aurora", "shared/base.inc"):
        (home / other).unlink()
    asked = way.format(name=name, home=home)
    (home / "repo/teams/web.aurora").write_text(f"include({asked!r})\n")
    bundle = collect(home)
    bundle.add_requested([str(home / "repo/teams" / asked)], [])
    assert bundle.refused == {f"{home}/{name}"}
    assert list_copied(bundle, home) == {"repo/teams/web.aurora", "repo/lib/sizes.py"}


def test_tracked_and_named_files_are_copied_on_request(home):
    bundle = collect(home, named=["shared"])
    assert bundle.add_requested([f"{home}/repo/teams/../lib/sizes.py", f"{home}/shared/data.txt"], [])
    assert list_copied(bundle, home) == {"repo/teams/web.aurora", "repo/lib/sizes.py", "shared/data.txt"}
    assert (bundle.refused, bundle.list_notes()) == (set(), [])


def test_nothing_allows_the_secrets(home):
    bundle = collect(home, "repo", named=[".", "repo/keys"])
    asked = {f"{home}/{name}" for name in (*SECRETS, "repo/.git/config")}
    bundle.add_requested([*asked], [])
    assert (bundle.refused, list_copied(bundle, home) & {*SECRETS, "repo/.git/config"}) == (asked, set())


def test_secrets_are_recognised_under_any_name(home):
    Secrets(f"{home}/repo/staging").identity()
    Secrets(f"{home}/repo/authority").authority()
    settings = {"name": "other", "slave_root": "/var/lib/mesos"}
    texts = {
        "repo/members/ann/other.json": json.dumps([{**settings, "login": "ann", "password": "x"}]),
        "repo/old/other-20261217T100000Z/manifest.json": "{}",
        "repo/.git/modules/sub/config": "",
        "repo/members/everybody/other.json": json.dumps([settings]),
        "repo/lib/deep.json": "[" * 50000,
    }
    for name, text in texts.items():
        (home / name).parent.mkdir(parents=True, exist_ok=True)
        (home / name).write_text(text)
    secret = {*[*texts][:3], "repo/staging/operator", "repo/authority/ca.key"}
    bundle = collect(home, "repo", named=["."])
    bundle.add_requested([f"{home}/{name}" for name in (*secret, *texts, "repo/.git/HEAD")], [])
    copied = list_copied(bundle, home)
    assert (bundle.refused, copied & secret) == ({f"{home}/{name}" for name in secret}, set())
    assert copied >= {"repo/.git/HEAD", *[*texts][3:]}


def test_a_listing_shows_no_private_names(home):
    bundle = collect(home)
    bundle.add_requested([], [f"{home}/private", f"{home}/repo"])
    assert (bundle.refused, list_copied(bundle, home)) == ({f"{home}/private"}, {"repo/teams/web.aurora"})
    assert bundle.list_notes()[0].startswith(f"job files see only the files that git tracks in {home}/repo.")


def test_a_link_with_the_name_of_a_job_file_is_judged_by_its_target(home):
    (home / "repo/teams/a.aurora").symlink_to("../../private/note.txt")
    with pytest.raises(job_files.NoJobFiles, match=r"private/note\.txt is outside jobs_from.*jobs_may_read"):
        collect(home)


def test_job_files_behind_a_link_still_load(home):
    (home / "repo/teams/shared").symlink_to("../../shared")
    (home / "repo/teams/web.aurora").write_text("include('shared/base.inc')\n")
    bundle = collect(home)
    assert list_copied(bundle, home) == {"repo/teams/web.aurora", "shared/base.aurora", "shared/base.inc"}
    assert f"{home}/repo/teams/shared/base.aurora" in bundle.jobs
    assert f"were copied too: {home}/shared/base.aurora" in bundle.list_notes()[0]


def test_a_single_file_brings_only_the_job_files_that_it_includes(home):
    (home / "private/settings.py").chmod(0o600)
    (home / "repo/teams/.netrc").write_text("x = 1\n")
    names = ["../../shared/base.aurora", "../../private/note.txt", "../../private/settings.py", ".netrc"]
    (home / "repo/teams/web.aurora").write_text("".join(f"include({name!r})\n" for name in names))
    bundle = collect(home, "repo/teams/web.aurora")
    bundle.add_requested([f"{home}/shared/data.txt"], [])
    assert list_copied(bundle, home) == {"repo/teams/web.aurora", "shared/base.aurora"}


def test_the_settings_of_a_repository_do_not_widen_the_reach(home):
    git(home / "repo/teams", "init")
    git(home / "repo/teams", "config", "core.worktree", str(home))
    git(home / "repo/teams", "add", f"{home}/private/note.txt")
    git(home / "repo/teams", "config", "core.fsmonitor", f"touch {home}/started")
    assert not collect(home).reach.allows(f"{home}/private/note.txt")
    assert not (home / "started").exists()


def test_a_secrets_directory_is_recognised_by_the_files_that_the_collection_writes():
    assert _secret_files.PASSWORDS == PASSWORDS
