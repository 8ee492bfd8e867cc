# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# shapes.sh FUNCTION   the programs of the jobs that run through a shutdown. Each notes its start in a file *.up.

idle() {
  echo started >>"$1.up"
  while :; do
    sleep 1000 >/dev/null &
    wait $!
  done
}

# It needs the network five seconds after its signal.
plain() {
  trap 'echo $EPOCHREALTIME >>signalled; trap "" TERM; sleep 5; pgrep --count --exact systemd-network >>network; exit' TERM
  idle plain
}

# Its present piece of work takes longer than any shutdown.
slow_writer() {
  trap : TERM
  seq 28
  idle writer
}

batcher() {
  rows=()
  trap 'printf "%s\n" "${rows[@]}" >>batched; exit' TERM
  while read -r row; do
    rows+=("$row")
    [ "$row" != 28 ] || echo started >>batch.up
  done
}

# It is slower than its writer, finishes the present line at SIGTERM, and takes a line without its end for a whole line.
worker() {
  trap 'stop=1' TERM
  echo started >>list.up
  while read -r line || [ -n "$line" ]; do
    echo "$line" >>handled
    sleep 0.02
    [ -z "${stop:-}" ] || exit
  done
}

half_done() {
  trap 'exit 0' TERM
  idle once
}

hang() {
  trap '' TERM
  idle hanging
}

"$1"
