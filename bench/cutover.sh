#!/usr/bin/env bash
# Moves stacks from observing to enforcing with write-back to MinIO, times applies beside a stack without write-back, and hands the stacks back.
# It starts a cluster of its own; run it on an otherwise idle machine.
# usage: bench/cutover.sh [STACKS] [ROUNDS]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
table="$(mktemp)"
trap 'rm -f "$table"' EXIT
load="$(cut -d' ' -f1-3 /proc/loadavg)"

for number in "$@"; do
  [[ "$number" =~ ^[1-9][0-9]*$ ]] || { echo "expected a positive number, found: $number" >&2; exit 2; }
done

HOLDPOINT_BENCH_STACKS="${1:-12}" HOLDPOINT_BENCH_ROUNDS="${2:-5}" HOLDPOINT_BENCH_TABLE="$table" \
  "$here/holdpoint" test --only CutoverBenchTest >&2 || { cat "$table"; exit 1; }
[ -s "$table" ] || { echo "nothing was measured; see the output above" >&2; exit 1; }
echo "load average $load at the start, $(nproc) processors"
echo
cat "$table"
