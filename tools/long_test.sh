#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# long_test.sh PART   run one part of the long tests, and record for tools/release.sh at which commit it passed
# long_test.sh        list the parts
# long_test.sh --records   list the files in tests/passed that a release needs
set -euo pipefail
cd "$(dirname "$0")/.."

parts=(layouts embedded exoscale hosts partial roles sources default secured grow ha aurora shop outages fresh)
[ "$#" -gt 0 ] || { printf '%s\n' "${parts[@]}"; exit; }
if [ "$1" = --records ]; then
  for part in "${parts[@]}"; do
    if [ "$part" = outages ]; then printf '%s\n' outages/{0..40}; else echo "$part"; fi
  done
  exit
fi
part=$1
[[ " ${parts[*]} " = *" $part "* ]] || { echo "long-$part: there is no such part. The parts are: ${parts[*]}" >&2; exit 2; }
rounds=()
[ "$part" != outages ] || read -ra rounds <<<"${ROUNDS:-}"
if [[ "$part" =~ ^(aurora|shop|outages)$ && -z "${AURORA:-}" && "${#rounds[@]}" -eq 0 ]]; then
  echo "long-$part: left out, because it needs the upstream scheduler: make long-$part AURORA=/path/to/archive.tar"
  exit
fi

# Git keeps the records, because the parts take too long for one day or one computer.
commit=""
[ -n "$(git status --porcelain -- . ':!tests/passed')" ] || commit="$(git rev-parse HEAD)"
if [ "$part" = outages ]; then # each round has its own record
  TESTED_COMMIT="$commit" PYTHONPATH=collections:tests:tests/support exec python -m outages "${rounds[@]}"
fi
record="tests/passed/$part"
rm -f "$record"
case "$part" in
  layouts) pytest --numprocesses 2 --dist loadgroup -m operation tests/layouts ;;
  embedded) for tests in embedded/*/tests; do pytest -m slow "$tests"; done ;;
  aurora) pytest embedded/aurora/tests/compare_with_upstream.py; tools/molecule.sh aurora ;;
  fresh) pytest --capture=no tests/fresh ;;
  *) tools/molecule.sh "$part" ;;
esac
echo "long-$part: passed after $SECONDS s"
[ -n "$commit" ] || { echo "long-$part: not recorded, because there are uncommitted changes"; exit; }
mkdir -p tests/passed
echo "$commit" >"$record"
echo "long-$part: commit $record for the next release"
