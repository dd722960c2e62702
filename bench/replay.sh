#!/usr/bin/env bash
# Replays the last Terraform commits of each repository through `adopt` and `scan`. Prints the share that plans with no
# extra step, and the cause for each of the others. Runs none of their code, fetches nothing and changes no clone.
# usage: bench/replay.sh FOLDER MODULES [COMMITS]     FOLDER contains one clone per repository; COMMITS defaults to 15
# MODULES contains a clone of each outside module, named OWNER+REPOSITORY. The replay prints the names of missing clones.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
[[ -d "${1:-}" && -d "${2:-}" ]] || { echo "usage: bench/replay.sh FOLDER MODULES [COMMITS], with two folders of clones" >&2; exit 2; }
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
source "$here/bench/jdk.sh"
"$here/holdpoint" version >/dev/null # builds the jar
"$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(echo "$here"/operator/app/target/holdpoint-app-*-all.jar)" \
  "$here/bench/java/CommitReplay.java" "$1" "$work" "${3:-15}" "$2"
