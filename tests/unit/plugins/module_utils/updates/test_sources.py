# SPDX-License-Identifier: GPL-3.0-or-later
"""apt's sources get the next release, and their former content back."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._updates import sources

LINES = """# bookworm stays in a comment
deb [signed-by=/usr/share/keyrings/a.gpg] http://mirror.example.org/debian bookworm main
deb http://mirror.example.org/debian-security bookworm-security main
deb http://example.org/bookworm/ ./
deb http://example.org/apt bookworm/own main
"""
STANZAS = "Types: deb\nURIs: http://mirror.example.org/debian\nSuites: bookworm bookworm-updates\nComponents: main\n"


def test_suites_change_and_addresses_stay():
    changed = sources.renamed(LINES, "bookworm", "trixie").splitlines()
    assert changed[0] == "# bookworm stays in a comment"
    assert changed[1].endswith("/debian trixie main")
    assert changed[2].endswith("/debian-security trixie-security main")
    assert changed[3] == "deb http://example.org/bookworm/ ./"
    assert changed[4] == "deb http://example.org/apt trixie/own main"
    assert "Suites: trixie trixie-updates\n" in sources.renamed(STANZAS, "bookworm", "trixie")


def test_the_former_sources_come_back(tmp_path):
    parts = tmp_path / "etc/apt/sources.list.d"
    parts.mkdir(parents=True)
    files = {
        tmp_path / "etc/apt/sources.list": LINES,
        parts / "debian.sources": STANZAS,
        parts / "own.list": "deb file:/srv ./\n",
    }
    for path, text in files.items():
        path.write_text(text)
    kept = str(tmp_path / "kept")
    assert len(sources.change("bookworm", "trixie", kept, str(tmp_path))) == 2
    assert sources.change("bookworm", "trixie", kept, str(tmp_path)) == []  # as after a run that was cut off
    sources.put_back(kept, str(tmp_path))
    assert {path: path.read_text() for path in files} == files
    assert sorted(path.name for path in parts.iterdir()) == ["debian.sources", "own.list"]


def test_other_spellings_change_too():
    assert (
        sources.renamed("Suites:bookworm bookworm-updates\r\n", "bookworm", "trixie")
        == "Suites:trixie trixie-updates\r\n"
    )
    assert (
        sources.renamed('deb file:bookworm/ "bookworm" main', "bookworm", "trixie")
        == 'deb file:bookworm/ "trixie" main'
    )


def test_links_stay_links_and_any_name_comes_back(tmp_path):
    parts, target = tmp_path / "etc/apt/sources.list.d", tmp_path / "target"
    parts.mkdir(parents=True)
    for path in (target, parts / "100%.list"):
        path.write_text(LINES)
    for name, place in {"a.list": target, "b.list": target, "broken.list": tmp_path / "nothing"}.items():
        (parts / name).symlink_to(place)
    sources.change("bookworm", "trixie", str(tmp_path / "kept"), str(tmp_path))
    assert "trixie main" in target.read_text()
    sources.put_back(str(tmp_path / "kept"), str(tmp_path))
    assert (parts / "a.list").is_symlink()
    assert target.read_text() == (parts / "100%.list").read_text() == LINES
