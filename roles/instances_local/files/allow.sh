#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Docker and ufw make iptables drop what no rule allows. Usage: allow.sh add|remove BRIDGE CACHE_ADDRESS CACHE_PORT. Prints what it changed.
set -eu
action=$1
command -v iptables >/dev/null || exit 0

rule() {
  if iptables --wait --check "$@" --jump ACCEPT 2>/dev/null; then
    [ "$action" = remove ] || return 0
    iptables --wait --delete "$@" --jump ACCEPT
  else
    [ "$action" = add ] && iptables --wait --list-rules "$1" 2>/dev/null | grep -qx -- "-P $1 DROP" || return 0
    iptables --wait --insert "$@" --jump ACCEPT
  fi
  echo "$action: $*"
}

rule FORWARD --in-interface "$2" --out-interface "$2"
rule INPUT --in-interface "$2" --destination "$3" --protocol tcp --dport "$4"
