#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# find_python.sh 3.13             print where that Python is: on PATH, in pyenv, whose launchers start only the chosen one, or in .cache/pythons
# find_python.sh 3.13 --install   install a missing one into .cache/pythons: with micromamba if this computer has it, otherwise with uv
# find_python.sh --for-uv         print a Python that can install uv
set -euo pipefail

installed="$(cd "$(dirname "$0")/.." && pwd)/.cache/pythons"
pyenv="$(readlink -f "$(command -v pyenv || echo "$HOME/.pyenv/bin/pyenv")")" || pyenv=""

# Debian packs ensurepip by itself, and without it a Python makes no virtual environment.
print_first_usable() {
  local candidate
  for candidate in "$@"; do
    "$candidate" -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11) or print(sys.executable))' 2>/dev/null && return
  done
}

find_version() {
  print_first_usable "python$1" "${pyenv%/*/*}"/versions/"$1".*/bin/python3 "$installed/$1/bin/python3" "$installed"/cpython-"$1".*/bin/python3
}

install_with_micromamba() {
  command -v micromamba >/dev/null &&
    micromamba create --quiet --yes --root-prefix "$installed/mamba" --prefix "$installed/$1" --channel conda-forge "python=$1"
}

install_with_uv() {
  local python
  python="$("$0" --for-uv)" && "$python" -m venv --clear "$installed/uv" &&
    "$installed/uv/bin/python" -m pip install --quiet --constraint "$installed/../../constraints.txt" uv &&
    "$installed/uv/bin/uv" python install --quiet --no-bin --no-cache --install-dir "$installed" "$1"
}

if [ "$1" = --for-uv ]; then
  print_first_usable /usr/bin/python3 python3
  exit
fi
! find_version "$1" || exit 0
if [ "${2:-}" = --install ]; then
  echo "tools: installing Python $1 into .cache/pythons" >&2
  { install_with_micromamba "$1" || install_with_uv "$1"; } >&2 && find_version "$1" && exit
fi
echo "There is no Python $1, on PATH or in pyenv. Install it, for example with \`uv python install $1\` or \`pyenv install $1\`." >&2
exit 1
