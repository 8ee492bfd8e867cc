---
namespace: aurora
name: cluster
version: 2.0.1
readme: README.md
authors:
  - The aurora.cluster authors
description: Deploy and operate Apache Mesos and Apache Aurora clusters on Debian
license:
  - GPL-3.0-or-later
tags:
  - application
  - infrastructure
  - cluster
  - mesos
  - aurora
  - zookeeper
dependencies: {}
# A placeholder, for there is no public repository yet. docs/maintaining.md says what to do when there is one.
repository: https://example.org/aurora/cluster
build_ignore:
  # What only a checkout has a use for: work on the collection, and its shortcuts.
  - .*
  - "*/.secrets*"
  - "*.tar.gz"
  - Makefile
  - ansible.cfg
  - backups
  - changelogs/.plugin-cache.yaml
  - changelogs/config.yaml
  - changelogs/fragments
  - client-settings
  - collections
  - constraints.txt
  - docs/site
  - embedded/*/tests
  - molecule
  - requirements-dev.txt
  - site.yml
  - tests/[!c]* # config.yml stays, because a registry may run ansible-test
  - tests/ci
  - tests/container
  - tools
