# SPDX-License-Identifier: GPL-3.0-or-later
"""Sphinx settings of the HTML pages; tools/docs.sh builds them."""

import os
import re
from pathlib import Path

from docutils import nodes

project = "aurora.cluster"
copyright = "the aurora.cluster authors"
extensions = ["myst_parser", "sphinx_antsibull_ext"]
root_doc = "README"
html_theme = "sphinx_ansible_theme"
html_show_sphinx = False
html_static_path = html_css_files = ["site.css"]
html_theme_options = {"documentation_home_url": "index.html", "topbar_links": {}, "vcs_pageview_mode": ""}
myst_heading_anchors = 4
myst_disable_syntax = ["footnote_ref"]  # no page has one, and regular expressions look like it
suppress_warnings = [
    "myst.header",  # the READMEs of roles continue below a generated heading
    "ref.ref",  # labels in Ansible's own documentation; `make lint` looks whether those of the collection are there
    "ref.envvar",  # Ansible's own variables, such as ANSIBLE_LOG_PATH
    "myst.xref_missing",  # links to files that are no pages; tests/unit/tree/test_pages.py looks whether they are there
    "toc.not_included",  # a role's page is found by its links, and by the search
]


def menu():
    """The pages that docs/README.md links to, below its headings, then others of their directories."""
    also = {"Reference": ["reference/index", "roles/*/README", "CHANGELOG"]}
    for part in Path(__file__).with_name("docs").joinpath("README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        caption = part.partition("\n")[0]
        pages = [os.path.normpath(f"docs/{page}") for page in re.findall(r"\]\(([\w./-]+)\.md", part)]
        pages += [
            f"{page.removesuffix('README')}*" for page in pages if re.fullmatch("docs/.*/README", page)
        ] + also.get(caption, [])
        yield "\n".join(
            ["```{toctree}", f":caption: {caption}", ":hidden:", ":glob:", "", *dict.fromkeys(pages), "```"]
        )


def add_menu(_app, page, source):
    if page == root_doc:
        source[0] = "\n\n".join([source[0], *menu()])


def mark_variables(_app, page):
    for table in page.findall(nodes.table):
        if table.astext().split()[:2] == ["variable", "type"]:
            table["classes"].append("variables")


def setup(app):
    app.connect("source-read", add_menu)
    app.connect("doctree-read", mark_variables)
