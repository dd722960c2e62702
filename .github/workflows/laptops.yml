# Runs Holdpoint on the machines that its users have: docs/develop/testing.md#other-systems.
name: Laptops

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: laptops-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

env:
  PLAN: operator/lib-review/src/test/resources/corpus/03-destroy-all.json

jobs:
  # Without sudo, so the demo takes k3s and the base image from a registry.
  k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: ./holdpoint test --only 'ProvidersTest#k3s_*'
      - run: ./holdpoint demo --containers --estate=example
      - run: ./holdpoint dev status --name=demo | grep -F 'k3s cluster'
      - run: ./holdpoint dev down --name=demo

  # Ubuntu's own JDK, which the image cannot use, and a firewall that blocks pods.
  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: |
          sudo apt-get update -q
          sudo apt-get install -y -q openjdk-21-jdk-headless ufw
          sudo ufw --force enable
      - run: |
          holdpoint() { sudo -H env "PATH=$PATH" HOLDPOINT_JAVA_HOME=/usr/lib/jvm/java-21-openjdk-amd64 ./holdpoint "$@"; }
          holdpoint demo --containers
          holdpoint dev down --name=demo
          if sudo iptables -S | grep holdpoint; then exit 1; fi

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the portable archive with the system's bash, and a JDK that the launcher finds
        run: env -u JAVA_HOME /bin/bash ./holdpoint dist --portable
      - uses: actions/upload-artifact@v4
        with:
          name: portable
          path: target/dist/*-portable.zip
          if-no-files-found: error

  portable:
    needs: macos
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '21'
      - uses: actions/download-artifact@v5
        with:
          name: portable
      - name: Run the sh launcher from a path with a space
        run: |
          unzip -q holdpoint-*-portable.zip
          mv holdpoint-*/ '../my tools'
          '../my tools/bin/holdpoint' review "$PLAN" >review.md || test $? = 4
          grep aws_db_instance review.md
          echo '{"tool_input": {"command": "terraform destroy"}}' >call.json
          '../my tools/bin/holdpoint' hook claude <call.json | grep '"deny"'
          '../my tools/bin/holdpoint' scan examples/webapp
      - name: Run the cmd launcher
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          call "..\my tools\bin\holdpoint.cmd" check "%PLAN%"
          if not "%ERRORLEVEL%"=="4" exit /b 1
          set JAVA_HOME=
          call "..\my tools\bin\holdpoint.cmd" hook claude <call.json >answer.json
          findstr deny answer.json
