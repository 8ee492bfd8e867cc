#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ansible-test sanity on the files of the archive, because a registry's importer runs it there. With WITH_TESTS=yes, also on tests/ and molecule/.
# The linters look at all files. ansible-test insists on a path that ends in ansible_collections/NAMESPACE/NAME and on
# git, so it is given a copy with a repository of its own; its virtual environments live in .cache too, which makes the second run quick.
set -euo pipefail
cd "$(dirname "$0")/.."

tools/matrix.sh --install sanity
venv="$(realpath .cache/matrix/sanity)"
home="$PWD/.cache/sanity/home"
copy="$PWD/.cache/sanity/ansible_collections/aurora/cluster"
log="$PWD/.cache/sanity/log.txt"
export PATH="$venv/bin:$PATH"

rm -rf "$copy"
mkdir -p "$copy" "$home/.ansible/test/cache"
# The inventory plugins' samples of 1.5.0 must never be edited, and have several YAML documents.
left_out=(':!embedded/*/tests/*' ':!tools' ':!collections' ':!tests/released/1.5.0/plugins/inventory')
[ "${WITH_TESTS:-}" = yes ] || left_out+=(':!tests/[!c]*' ':!tests/container' ':!molecule')
# It reports links to directories where there is git, and so not in an installed collection.
git ls-files --cached --others --exclude-standard -z -- . ':!embedded/aurora/aurora/protocol' "${left_out[@]}" |
  while IFS= read -r -d '' file; do [ ! -e "$file" ] || printf '%s\0' "$file"; done |
  tar --create --null --files-from=- | tar --extract --directory="$copy"
git -C "$copy" init --quiet
git -C "$copy" add --all

# ansible-test fills empty environments by downloading a script that installs pip, and takes a script
# found in its cache first. Python carries pip itself, and that is enough.
pip_version="$(python3 - <<'PY'
from ansible_test._internal.python_requirements import get_venv_packages
from types import SimpleNamespace
print(get_venv_packages(SimpleNamespace(version="3"))["pip"].replace(".", "_"))
PY
)"
ln -sfn "$venv" "$home/.ansible/test/cache/venv"
cat >"$home/.ansible/test/cache/get_pip_$pip_version.py" <<'PY'
import ensurepip
import shutil
import sys
import sysconfig
from pathlib import Path

# Nine environments need pip, and ensurepip takes seconds each time. A copy for the same Python is compiled already.
packages = Path(sysconfig.get_path("purelib"))
ready = Path(__file__).with_name("venv") / packages.relative_to(sys.prefix)
if (ready / "pip").is_dir():
    for directory in [ready / "pip", *ready.glob("pip-[0-9]*.dist-info")]:
        shutil.copytree(directory, packages / directory.name)
else:
    ensurepip.bootstrap()

# By default, pylint spends a quarter of its time on garbage collections that free almost nothing.
(packages / "collect_less.pth").write_text("import gc; gc.set_threshold(100_000, 50, 100)\n")
PY

# ansible-test hides PIP_* variables from pip; a configuration file reaches it.
mkdir -p "$home/.config/pip"
pip config list | sed -n "s/^\(global\|install\|:env:\)\.\([^=]*\)='\(.*\)'$/\2 = \3/p" |
  { printf '[global]\nquiet = 1\n'; awk -F ' = ' '{value[$1] = $0} END {for (key in value) print value[key]}'; } >"$home/.config/pip/pip.conf"

# By default, the oldest and the newest Python are tested with.
bin="$PWD/.cache/sanity/bin"
rm -rf "$bin"
mkdir "$bin"
for version in ${PYTHONS:-3.11 3.15}; do
  real="$(tools/find_python.sh "$version" --install)"
  ln -s "$real" "$bin/python$version"
done

cd "$copy"
sanity() { HOME="$home" PATH="$venv/bin:$bin:/usr/sbin:/usr/bin:/sbin:/bin" ansible-test sanity --color no "$@"; }

status=0
sanity "$@" 2>&1 | tee "$log" || status=$?

# Nothing tested must not look like all well.
ran="$(grep -c '^Running sanity test' "$log" || true)"
echo "sanity: $ran tests ran on Python $(python3 -c 'import platform; print(platform.python_version())'), exit status $status"
[ "$ran" -gt 0 ] || { echo "sanity: no test ran" >&2; exit 1; }
exit "$status"
