#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A shell on one of this computer's machines, or a command: tools/ssh.sh HOST [COMMAND...]
set -euo pipefail

cluster="${CLUSTER:-aurora}"
config="/var/lib/aurora-cluster/$cluster/ssh_config"
if [ ! -e "$config" ]; then
  echo "ssh: there are no machines of the cluster $cluster here ($config is missing): run 'make up' first" >&2
  exit 1
fi
names="$(awk '$1 == "Host" && $2 != "*" {printf "%s ", $2}' "$config")"
if [[ -z "${1:-}" || ("$1" =~ ^[a-z0-9][a-z0-9-]*$ && " $names" != *" $1 "*) ]]; then
  echo "usage: make ssh HOST=name, where name is one of: $names" >&2
  exit 2
fi
# `aurora task run` logs in to the agents from there. The session gets an ssh-agent of its own, so the user's other keys stay here.
exec ssh-agent ssh -F "$config" -o AddKeysToAgent=yes -o ForwardAgent=yes "$@"
