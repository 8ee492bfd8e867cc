#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The shell of `sudo make` in a user's checkout. It gives root's new files to the user, also after a failure or Ctrl-C.
# as_root.sh OPTIONS COMMAND
checkout=$PWD
started=$(($(date +%s) - 1))

give_back_files() {
  # Earlier runs may have left files of root in .cache.
  find "$checkout" -xdev -ignore_readdir_race -uid 0 \( -newerct "@$started" -o -path "$checkout/.cache*" \) \
    -exec chown --no-dereference --reference="$checkout" {} +
}

trap give_back_files EXIT
# With these traps, the shell waits for the command to end before it exits.
trap 'exit 130' INT
trap 'exit 143' TERM HUP
/bin/bash "$@"
