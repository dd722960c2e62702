#!/usr/bin/env bash
# Replays the last Terraform commits of each repository through `adopt` and `scan`. Prints the share that plans with no
# extra step, and the cause for each of the others. Runs none of their code, fetches nothing and changes no clone.
# usage: bench/replay.sh FOLDER [COMMITS]     FOLDER contains one clone per repository; COMMITS defaults to 15
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
[ -d "${1:-}" ] || { echo "usage: bench/replay.sh FOLDER [COMMITS], with a folder of clones" >&2; exit 2; }
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
source "$here/bench/jdk.sh"
"$here/holdpoint" version >/dev/null # builds the jar
"$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(echo "$here"/operator/app/target/holdpoint-app-*-all.jar)" \
  "$here/bench/java/CommitReplay.java" "$1" "$work" "${2:-15}"
