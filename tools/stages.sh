#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Run make targets in order, stop after the first stage that fails, and end with the time each target took.
# Targets with a + between them run at the same time: 'a b+c' runs a and then b, beside c. The output of c appears when all three are done.
set -euo pipefail
cd "$(dirname "$0")/.."

[ "$#" -gt 0 ] || { echo "usage: tools/stages.sh TARGET[+TARGET...]..." >&2; exit 2; }
said="$(mktemp -d)"
finish() {
  printf '\n== Stages\n'
  cat "$said/summary"
  rm -r "$said"
}
trap finish EXIT
touch "$said/summary"

run() {
  local started result target targets
  read -ra targets <<<"$1"
  for target in "${targets[@]}"; do
    printf '\n== %s\n' "$target"
    started=$SECONDS result=passed
    make --no-print-directory "$target" || result=FAILED
    printf '%-14s %s %4d s\n' "$target" "$result" $((SECONDS - started)) >>"$said/summary"
    [ "$result" = passed ] || return
  done
}

for stage in "$@"; do
  IFS=+ read -ra together <<<"$stage"
  pids=() failed=0
  for targets in "${together[@]:1}"; do
    run "$targets" >"$said/$targets" 2>&1 &
    pids+=("$!")
  done
  run "${together[0]}" || failed=1
  for pid in "${pids[@]}"; do wait "$pid" || failed=1; done
  for targets in "${together[@]:1}"; do cat "$said/$targets"; done
  [ "$failed" -eq 0 ] || exit 1
done
printf '%-14s        %4d s\n' total "$SECONDS" >>"$said/summary"
