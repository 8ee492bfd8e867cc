#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Written by Ansible. Starts a member of a secured ensemble: start-secured.sh CLASSPATH JAVA ARGUMENT...
# The version is read at each start, because apt may replace it between two runs.
set -eu
classpath=$1 java=$2
shift 2

case $("$java" -cp "$classpath" org.apache.zookeeper.version.VersionInfoMain) in
  # Without its FIPS mode, 3.9.0 to 3.9.3 would refuse a peer that sends from an address outside its certificate.
  *"version 3."[0-8].* | *"version 3.9."[0-3][!0-9]*) exec "$java" "$@" ;;
esac
# Since 3.9.4, the FIPS mode refuses DIGEST-MD5, with which the members log in. The check of the sender has its own setting there.
exec "$java" -Dzookeeper.fips-mode=false -Dzookeeper.ssl.quorum.clientHostnameVerification=false "$@"
