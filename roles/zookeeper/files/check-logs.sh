#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Written by Ansible. Runs before each start of ZooKeeper, with its directories for snapshots and for transaction logs.
set -eu
snapshots=$1/version-2 logs=$2/version-2

# The server would create the directory, and serve without the changes since its last snapshot.
for snapshot in "$snapshots"/snapshot.*; do
  if [ -e "$snapshot" ] && [ ! -d "$logs" ]; then
    echo "ERROR The transaction logs are missing from $logs. Mount the disk of zookeeper_data_log_dir." >&2
    exit 1
  fi
done

# A full disk or a power cut leaves a new log of 0 bytes. It holds no transaction, but older servers cannot start with it (ZOOKEEPER-2332).
newest=0
for log in "$logs"/log.*; do
  zxid=${log#"$logs"/log.}
  case $zxid in "" | *[!0-9a-f]*) continue ;; esac
  if [ $((0x$zxid)) -gt $((0x$newest)) ]; then newest=$zxid; fi
done
if [ -f "$logs/log.$newest" ] && [ ! -s "$logs/log.$newest" ]; then
  rm --verbose "$logs/log.$newest"
fi
