#!/usr/bin/env bash
# The time of a round on a repository with a large history, beside a small repository. Both are on a local Gitea.
# Needs about 4 GB of disk for a few minutes. Run it on an otherwise idle machine.
# usage: bench/large-repository.sh [ROUNDS] [COMMITS]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
table="$(mktemp)"
trap 'rm -f "$table"' EXIT
load="$(cut -d' ' -f1-3 /proc/loadavg)"
HOLDPOINT_BENCH_TABLE="$table" HOLDPOINT_BENCH_ROUNDS="${1:-7}" HOLDPOINT_BENCH_COMMITS="${2:-50000}" \
  "$here/holdpoint" test --only LargeRepositoryBenchTest >&2
[ -s "$table" ] || { echo "nothing was measured; see the output above" >&2; exit 1; }
echo "load average $load at the start, $(nproc) processors, ${1:-7} rounds"
echo
cat "$table"
