# Builds the manual and runs lint, the default tests and the integration tests on each change, and the other tests nightly, by suite: docs/develop/testing.md.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  docs:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: HOLDPOINT_SOURCE_URL="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA" ./holdpoint docs
      - uses: actions/upload-artifact@v4
        with:
          name: manual
          path: target/site
          if-no-files-found: error

  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: ./holdpoint lint

  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: |
          case "$GITHUB_EVENT_NAME" in
            schedule | workflow_dispatch) suites="$(./holdpoint test --list-suites | jq -Rnc '[inputs]')" ;;
            *) suites='["default","integration"]' ;;
          esac
          echo "suites=$suites" >>"$GITHUB_OUTPUT"

  test:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    steps:
      # The upgrade tests build earlier commits.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - if: matrix.suite == 'default'
        run: ./holdpoint test
      - if: matrix.suite != 'default'
        run: |
          sudo apt-get update -q
          sudo apt-get install -y -q debootstrap debian-archive-keyring
      - name: Install promtool
        if: matrix.suite == 'tools'
        run: sudo apt-get install -y -q prometheus
      - name: Let kube-router filter bridged traffic
        if: matrix.suite == 'network-policies'
        run: sudo modprobe br_netfilter
      # Pods need root.
      - if: matrix.suite != 'default'
        env:
          SUITE: ${{ matrix.suite }}
        run: sudo -H env CI=true "PATH=$PATH" "HOLDPOINT_JAVA_HOME=$JAVA_HOME" ./holdpoint test --suite "$SUITE"
