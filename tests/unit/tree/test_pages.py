# SPDX-License-Identifier: GPL-3.0-or-later
"""What pages name is there: the files and headings that they link to, playbooks, plugins, and variables of the roles."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.filter.internal import FilterModule

ROOT = Path(__file__).parents[3]
PAGES = [
    ROOT / name
    for name in subprocess.run(
        ["git", "ls-files", "--cached", "--others", "--exclude-standard", "*.md"],
        cwd=ROOT,
        check=True,
        stdout=subprocess.PIPE,
        text=True,
    ).stdout.splitlines()
    if (ROOT / name).exists()
]
NAMES = {path.stem for part in ("playbooks/*.yml", "plugins/*/*.*", "roles/*") for path in ROOT.glob(part)}
NAMES |= FilterModule().filters().keys()
ROLES = "|".join(path.name for path in ROOT.glob("roles/[a-z]*"))
# Every word of the code, for a page may name a host's variable or a registered one beside those of the argument specs.
WORDS = {
    word
    for part in ("galaxy.yml", "playbooks/**/*.*", "plugins/**/*.*", "roles/**/*.*")
    for path in ROOT.glob(part)
    if path.suffix in {".yml", ".py", ".j2"}
    for word in re.findall(r"\w+", path.read_text(encoding="utf-8"))
}


def text(page: Path) -> str:
    """A page without its blocks of code, whose lines can look like headings and links."""
    return re.sub(r"^```.*?^```$", "", page.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ +(.+)$", text(page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def test_there_is_something_to_look_at():
    assert len(PAGES) > 20
    assert "mesos_master_quorum" in WORDS


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_links_lead_somewhere(page):
    dead = []
    for link in re.findall(r"\]\(([^)\s]+)\)", text(page)):
        if re.match(r"[a-z]+:", link):
            continue
        path, _hash, anchor = link.partition("#")
        target = (page.parent / path).resolve() if path else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            dead.append(link)
    assert dead == []


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_names_are_there(page):
    said = page.read_text(encoding="utf-8")
    unknown = set(re.findall(r"\baurora\.cluster\.([a-z_]+)", said)) - NAMES
    unknown |= set(re.findall(rf"(?<![\w.-])(?:{ROLES})_[a-z_]*[a-z](?![\w*…-])", said)) - WORDS
    assert unknown == set()


def test_each_page_is_listed():
    """The menu of the HTML site is made of docs/README.md, too."""
    pages = {page for page in PAGES if page.is_relative_to(ROOT / "docs") and page.name != "README.md"}
    for lists in (ROOT / "docs").rglob("README.md"):
        pages -= {(lists.parent / link).resolve() for link in re.findall(r"\]\(([^)#\s]+)", text(lists))}
    assert pages == set()


def test_the_readme_has_at_most_1000_words_outside_its_code():
    without_addresses = re.sub(r"\]\([^)]*\)", "]", text(ROOT / "README.md"))
    words = [word for word in without_addresses.split() if re.search(r"\w", word)]
    assert len(words) <= 1000, "move a subject to a page in docs/"


def test_the_readme_says_what_the_collection_holds():
    linked = re.findall(r"^\| \[`(\w+)/?`\]\(", text(ROOT / "README.md"), re.MULTILINE)
    roles = {"zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools"}
    inventories = {path.stem for path in ROOT.glob("plugins/inventory/[a-z]*.py")}
    assert set(linked) >= roles | inventories | {"hosts_file", "molecule"}


def test_pages_know_whether_there_is_a_public_repository():
    placeholder = "\nrepository: https://example.org/" in (ROOT / "galaxy.yml").read_text(encoding="utf-8")
    saying = [str(page.relative_to(ROOT)) for page in PAGES if "no public " in page.read_text(encoding="utf-8")]
    assert bool(saying) == placeholder, f"the address in galaxy.yml has changed: fix {saying}"


MESSAGES_OF_OTHER_PROGRAMS = {
    "Ansible could not initialize the preferred locale",
    "couldn't resolve module/action 'aurora.cluster.…'",  # Ansible
    "the role 'aurora.cluster.…' was not found",
    "Host key verification failed",  # ssh
    "Unable to locate package",  # apt
    "Failed to fetch",
    "Depends: python2.7",
    "wrong username or password provided",  # australis
    "No snapshot found, but there are log entries",  # ZooKeeper
    "Failed to find latest run of executor",  # Mesos
    "Failed to read agent info",
    "Failed to read status updates file",
    "Cannot assign requested address",  # the C library
    "Configuration change not permitted",
    "'utf-8' codec can't decode byte",  # Python, in Ansible's modules
    "UnsatisfiedLinkError: no mesos in java.library.path",  # Java
    "Could not reserve enough space for object heap",
}
# Words that are filled in at run time. Like "…", they separate the parts of a quotation.
FILLED_IN = r"…|(?<=of the cluster) aurora here"


def test_troubleshooting_quotes_the_messages_of_the_source():
    """People search the page for the message that they read. The parts of a quotation must be in one file, in order."""
    rows = re.findall(r"^\| (`.*?) \|", (ROOT / "docs/troubleshooting.md").read_text("utf-8"), re.MULTILINE)
    quoted = {quotation for row in rows for quotation in re.findall(r"`([^`]+)`", row)}
    assert len(quoted) > 20
    assert quoted >= MESSAGES_OF_OTHER_PROGRAMS
    sources = [
        # Without comments, and with the lines of a long message joined.
        " ".join(re.sub(r'(?m)^\s*#.*|"\n\s*f?"', "", path.read_text("utf-8")).split())
        for part in ("playbooks/**/*.yml", "plugins/**/*.py", "roles/**/*.yml", "tools/ssh.sh")
        for path in ROOT.glob(part)
    ]

    def is_there(quotation: str) -> bool:
        parts = [part.strip() for part in re.split(FILLED_IN, quotation) if part.strip()]
        pattern = re.compile(".{0,80}".join(map(re.escape, parts)))
        return any(pattern.search(source) for source in sources)

    assert [quotation for quotation in sorted(quoted - MESSAGES_OF_OTHER_PROGRAMS) if not is_there(quotation)] == []


def test_the_workflow_to_copy_is_the_one_that_the_long_test_runs():
    workflow = (ROOT / "examples/project/.github/workflows/cluster.yml").read_text(encoding="utf-8")
    assert workflow.replace("---\n", "```yaml\n", 1) + "```" in (ROOT / "docs/ci.md").read_text(encoding="utf-8")
