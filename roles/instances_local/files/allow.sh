#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Allows the traffic of a set of machines in the iptables chains that drop by default, as with Docker and ufw. Prints each change.
# Usage: allow.sh [--dry-run] add BRIDGE CACHE_ADDRESS CACHE_PORT
#        allow.sh [--dry-run] remove BRIDGE
set -euf
PATH=$PATH:/usr/sbin:/sbin
dry_run=
if [ "$1" = --dry-run ]; then dry_run=yes && shift; fi
action=$1 bridge=$2
# The comment marks our rules. Other rules for the same bridge are the user's.
mark="-m comment --comment aurora-cluster-$bridge -j ACCEPT"

# Without iptables, or without its kernel modules, there are no rules.
rules=$(iptables --wait --list-rules 2>/dev/null) || exit 0

# The targets that drop all packets, with the user's chains that log first.
plain=$(echo "$rules" | sed -E 's/ -m comment --comment ("[^"]*"|[^ ]+)//')
dropping=$(echo "$plain" | sed -nE 's/^-A ([[:alnum:]_-]+) -j (DROP|REJECT( .*)?)$/|\1/p' | tr -d '\n')

# Print the rule if its chain needs it. The rules are spelled as iptables lists them.
print_if_needed() {
  if echo "$plain" | grep -qE -- "^(-P $1 DROP|-A $1 -[gj] (DROP|REJECT.*$dropping))$"; then echo "$* $mark"; fi
}

wanted=
[ "$action" = remove ] || wanted=$(
  print_if_needed FORWARD -i "$bridge" -o "$bridge"
  print_if_needed INPUT -d "$3/32" -i "$bridge" -p tcp -m tcp --dport "$4"
  print_if_needed OUTPUT -o "$bridge"
)
present=$(echo "$rules" | sed -n "s/^-A \(.* $mark\)$/\1/p")

# Run iptables with option $1 for each rule in $2 that is missing in $3.
change_rules() {
  echo "$2" | grep -vxF -e "$3" -e '' | while read -r rule; do
    # shellcheck disable=SC2086 # a rule has several words
    [ -n "$dry_run" ] || iptables --wait "$1" $rule
    echo "iptables $1 $rule"
  done
}

change_rules -I "$wanted" "$present"
change_rules -D "$present" "$wanted"
