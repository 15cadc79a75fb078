name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  # The stages of .ci/run, or all of Maven's tests at night. The stage kubernetes needs cgroup v1, which hosted
  # runners lack.
  debian:
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(github.event_name == 'schedule' && '["full"]' || '["verify", "lint", "clients", "conformance", "end-to-end", "faults", "slow"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.stage == 'full' && 180 || 60 }}
    container:
      image: debian:12
      # The fault tests create network namespaces and mount file systems.
      options: --privileged --init --shm-size 2g
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates curl git
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - uses: ./.github/actions/maven
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v3
        with: { init-shell: none }
      - if: matrix.stage != 'full'
        run: .ci/run ${{ matrix.stage }}
      - if: matrix.stage == 'full'
        run: .ci/install && mvn -B -ntp verify -Pfull
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.stage }}
          path: |
            **/target/*tests.log
            integration-tests/target/it-logs
            integration-tests/console/target/results
            jepsen-tests/target/store/**/*.log

  platforms:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: ./.github/actions/maven
      - run: mvn -B -ntp verify
