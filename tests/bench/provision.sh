#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A plain provisioner, as people write them for Vagrant: run on each machine in turn, with the machine's role and packages. It is what
# tests/bench/cluster.py puts the playbooks beside.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive

apt-get update --quiet >/dev/null
apt-get install --yes --quiet --no-install-recommends "${@:2}" </dev/null >/dev/null
case $1 in
  zookeeper)
    systemd-run --quiet --unit=zookeeper java -Dzookeeper.admin.enableServer=false -cp /usr/share/java/zookeeper.jar \
      org.apache.zookeeper.server.ZooKeeperServerMain 2181 /var/lib/zookeeper
    ;;
  mesos_master)
    printf '%s\n' MESOS_WORK_DIR=/var/lib/mesos/master MESOS_ZK=zk://zookeeper1:2181/mesos MESOS_QUORUM=1 "MESOS_HOSTNAME=$(hostname)" >/etc/default/mesos-master
    systemctl enable --now mesos-master
    ;;
  mesos_slave)
    printf '%s\n' MESOS_WORK_DIR=/var/lib/mesos MESOS_MASTER=zk://zookeeper1:2181/mesos "MESOS_HOSTNAME=$(hostname)" MESOS_LAUNCHER=posix \
      MESOS_SYSTEMD_ENABLE_SUPPORT=false 'MESOS_RESOURCES=cpus:1;mem:768;disk:4096' >/etc/default/mesos-agent
    systemctl enable --now mesos-agent thermos
    ;;
  aurora_scheduler)
    sed -i 's/localhost:2181/zookeeper1:2181/' /etc/default/aurora-scheduler
    install --directory --owner=aurora /var/lib/aurora/scheduler/db
    runuser -u aurora -- mesos-log initialize --path=/var/lib/aurora/scheduler/db
    systemctl enable --now aurora-scheduler
    ;;
  devtools)
    sed -i 's/"localhost"/"zookeeper1"/' /etc/aurora/clusters.json
    until aurora job list example >/dev/null 2>&1; do sleep 1; done
    ;;
esac
