#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# pictures.sh NAME=ADDRESS…    take docs/images/NAME.png of pages of a running cluster; `make status` prints their addresses
# pictures.sh NAME COMMAND…    run a command, and draw docs/images/NAME.svg of what it prints
# For example: pictures.sh aurora=https://SCHEDULER:8443/scheduler/www-data/prod/hello mesos=https://MASTER:5050/ (the embedded scheduler), real-aurora=…
# (a cluster made with AURORA=0.25.0), monitoring=https://MACHINE:9090/consoles/cluster.html, plan ansible-playbook aurora.cluster.plan.
# The login and the certificates are those of `make up`, or of the directory SECRETS. Run `make test-tools` first.
set -euo pipefail
cd "$(dirname "$0")/.."

[ "$#" -gt 0 ] || { sed -n '3,7s/^# //p' "$0" >&2; exit 2; }
if [[ "$1" != *=* ]]; then
  name="$1"
  shift
  # A terminal erases the lines of progress, which end with dots.
  "$@" | grep -v ' …$' | tools/drawn.py terminal "$name" "$@"
  exit
fi
secrets="${SECRETS:-/var/lib/aurora-cluster/${CLUSTER:-aurora}/secrets}"

for picture in "$@"; do
  .cache/venv/bin/python tools/screenshot.py "$secrets" "${picture#*=}" "docs/images/${picture%%=*}.png"
  du --bytes "docs/images/${picture%%=*}.png"
done
