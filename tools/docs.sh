#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# All pages of the tree and the generated reference as one HTML site in .cache/docs/html.
set -euo pipefail
cd "$(dirname "$0")/.."

source="$PWD/.cache/docs/source"
rm -rf .cache/docs
mkdir -p "$source/reference"
git ls-files --cached --others --exclude-standard -z -- '*.md' 'docs/images/*' CHANGELOG.rst ':!tests' ':!.github' ':!roles/_common' |
  tar --create --null --files-from=- | tar --extract --directory="$source"
cp docs/site/* "$source"
# The reference needs the real galaxy.yml and docs/docsite, which collections/ lacks.
collection=.cache/docs/ansible_collections/aurora/cluster
mkdir -p "$collection"
ln -s "$PWD"/{galaxy.yml,docs,meta,plugins,roles} "$collection"
ANSIBLE_COLLECTIONS_PATH="$PWD/.cache/docs" \
  antsibull-docs --config-file docs/site/antsibull-docs.cfg collection --use-current --fail-on-error --squash-hierarchy --dest-dir "$source/reference" aurora.cluster
# A role's README has all that is said of it, so links lead there. The role _common is internal.
for role in "$source"/roles/*/; do
  sed -i "1i (ansible_collections.aurora.cluster.$(basename "$role")_role)=" "$role/README.md"
done
rm "$source"/reference/*_role.rst
sed -i '/_common/d; /^    [a-z_]*_role$/d' "$source/reference/index.rst"
# As long as galaxy.yml has a placeholder, the button for the repository leads to the first page.
sed -i '/title: "Repository (Sources)"/ {N; s|.*https://example\.org/.*|  - title: "All pages"\n    url: "../index.html"|}' "$source"/reference/*.rst
sphinx-build --quiet --fail-on-warning --jobs auto --builder html "$source" .cache/docs/html
cp .cache/docs/html/README.html .cache/docs/html/index.html
echo "$PWD/.cache/docs/html/index.html: $(find .cache/docs/html -name '*.html' | wc -l) pages"
