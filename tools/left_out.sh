#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Print which parts `make test-all` leaves out on this computer, and why. In CI, that is an error.
# Debian has only one version of Python. The other versions are installed here if this computer has micromamba.
set -euo pipefail
cd "$(dirname "$0")/.."

newest="$(tools/matrix.sh --print-newest)"
missing=()
for version in 3.8 3.9 3.10 3.12 3.13; do
  tools/find_python.sh "$version" --install >/dev/null 2>&1 || missing+=("$version")
done
[ "${#missing[@]}" -gt 0 ] || exit 0

echo "== Left out, because this computer has no Python ${missing[*]}"
echo "sanity and the tests of modules do not run on these versions of Python."
[[ " ${missing[*]} " != *" ${newest#* } "* ]] ||
  echo "newest and the scenario cloudstack use an older ansible-core, because ${newest% *} needs Python ${newest#* }."
echo "To run everything, install these versions with pyenv, or put micromamba on PATH and run: tools/find_python.sh VERSION --install"
if [ "${CI:-}" = true ]; then
  echo "left_out: CI must run all tests" >&2
  exit 1
fi
