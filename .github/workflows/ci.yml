---
name: CI
"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * *" # each day, for packages that the tests install change without a commit
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }} # a push must not cancel the nightly run
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 180 || 90 }}
    container: &debian
      image: debian:12
      # The tests make machines of their own: systemd-nspawn containers with a bridge, cgroups and overlay mounts. An overlay cannot lie on another.
      # Without --init, nothing reaps the processes of a killed machine.
      options: --init --privileged --cgroupns host
      volumes:
        - /sys/fs/cgroup:/sys/fs/cgroup
        - /var/lib/aurora-cluster
    steps:
      - &git
        name: Install git, without which the checkout is no repository
        run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git make
      - &checkout
        uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the linter of words and the tests of releases read the history
      - &owner
        name: Let root use a repository that belongs to the runner
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - &pythons
        name: Install micromamba, with which the tests get their versions of Python
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ${{ github.event_name == 'schedule' && 'make test-all' || '.ci/run' }}
  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (matrix.part == 'outages' || matrix.part == 'lives' || matrix.part == 'interruptions') && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        part: [states, layouts, embedded, exoscale, hosts, partial, roles, sources, default, secured, grow, drain, ha, aurora, shop, outages, interruptions,
               lives, ci, fresh]
    container: *debian
    steps:
      - *git
      - *checkout
      - *owner
      - *pythons
      - name: Download the upstream scheduler's archive, which the repository's variable AURORA_ARCHIVE_URL names
        if: matrix.part == 'aurora' || matrix.part == 'shop' || matrix.part == 'outages'
        env:
          URL: ${{ vars.AURORA_ARCHIVE_URL }}
        run: /usr/lib/apt/apt-helper download-file "${URL:?set the variable AURORA_ARCHIVE_URL}" /tmp/aurora-scheduler.tar
      - run: make long-${{ matrix.part }} AURORA=/tmp/aurora-scheduler.tar
