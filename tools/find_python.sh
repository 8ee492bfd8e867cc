#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# find_python.sh 3.13: print where that Python is, on PATH or among those of pyenv, whose launchers start only the chosen one.
# find_python.sh 3.13 --install: install a missing Python into .cache/pythons, if this computer has micromamba.
set -euo pipefail

installed="$(cd "$(dirname "$0")/.." && pwd)/.cache/pythons"
pyenv="$(readlink -f "$(command -v pyenv || echo "$HOME/.pyenv/bin/pyenv")")" || pyenv=""
for candidate in "python$1" "${pyenv%/*/*}"/versions/"$1".*/bin/python3 "$installed/$1/bin/python3"; do
  "$candidate" -c 'import sys; print(sys.executable)' 2>/dev/null && exit
done
if [ "${2:-}" = --install ] && command -v micromamba >/dev/null; then
  micromamba create --quiet --yes --root-prefix "$installed/mamba" --prefix "$installed/$1" --channel conda-forge "python=$1" >&2
  exec "$0" "$1"
fi
echo "There is no Python $1, on PATH or in pyenv. Install it, for example with \`pyenv install $1\`." >&2
exit 1
