#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Run lists of make targets at the same time, each list in its order, and end with the time each target took.
# `stages.sh 'a b' c` runs a and then b, beside c. The output of c appears when all three are done. No target begins after one has failed.
# The processor time leaves out processes that nobody waits for, such as the machines of a scenario.
set -euo pipefail
cd "$(dirname "$0")/.."

[ "$#" -gt 0 ] || { echo "usage: tools/stages.sh 'TARGET...'..." >&2; exit 2; }
said="$(mktemp -d)"
finish() {
  printf '\n== Stages\n'
  cat "$said/summary"
  rm -r "$said"
}
trap finish EXIT
touch "$said/summary"

run() {
  local result target targets elapsed user system TIMEFORMAT='%0R %0U %0S'
  read -ra targets <<<"$1"
  for target in "${targets[@]}"; do
    ! grep -q FAILED "$said/summary" || return 0
    printf '\n== %s\n' "$target"
    result=passed
    { time make --no-print-directory "$target" 2>&3 3>&-; } 3>&2 2>"$said/$target.time" || result=FAILED
    read -r elapsed user system < <(tail -n 1 "$said/$target.time")
    printf '%-14s %s %4d s, processor %4d s\n' "$target" "$result" "$elapsed" $((user + system)) >>"$said/summary"
  done
}

pids=()
for targets in "${@:2}"; do
  run "$targets" >"$said/$targets" 2>&1 &
  pids+=("$!")
done
(run "$1") # this shell would count the processor time of the other lists too
for pid in "${pids[@]}"; do wait "$pid"; done
for targets in "${@:2}"; do cat "$said/$targets"; done
! grep -q FAILED "$said/summary" || exit 1
printf '%-14s        %4d s\n' total "$SECONDS" >>"$said/summary"
