#!/usr/bin/env bash
# A large or old installation. Each mode starts clusters of its own; run it on an otherwise idle machine.
#   restart: time until the roles are ready with many stacks and finished changes, and their peak memory. With IDLE_SECONDS it
#            also counts idle LIST requests for that long, before and after; with 0 stacks it counts only those.
#   history: approval to merge with a long ledger of applied changes and a large base branch, beside a new installation.
# usage: bench/scale.sh [restart] [STACKS] [CHANGES] [IDLE_SECONDS]
#        bench/scale.sh history [ROUNDS] [LEDGER_ENTRIES] [MEGABYTES]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
table="$(mktemp)"
trap 'rm -f "$table"' EXIT
load="$(cut -d' ' -f1-3 /proc/loadavg)"

measure() { # TEST
  local before
  before="$(wc -l <"$table")"
  HOLDPOINT_BENCH_TABLE="$table" "$here/holdpoint" test --only "$1" >&2 || { cat "$table"; exit 1; }
  [ "$(wc -l <"$table")" -gt "$before" ] || { echo "nothing was measured; see the output above" >&2; exit 1; }
}

mode=restart
case "${1:-}" in restart | history) mode="$1"; shift ;; esac
for number in "$@"; do
  [[ "$number" =~ ^[0-9]+$ ]] || { echo "expected restart, history or a number, found: $number" >&2; exit 2; }
done

if [ "$mode" = restart ]; then
  HOLDPOINT_BENCH_STACKS="${1:-1000}" HOLDPOINT_BENCH_CHANGES="${2:-10000}" HOLDPOINT_BENCH_IDLE_SECONDS="${3:-0}" \
    measure ScaleBenchTest
else
  export HOLDPOINT_BENCH_ROUNDS="${1:-5}"
  echo "| Ledger entries | Base history, MB | Approval to merge, median in s | Range | Operator's peak MB | Attestor's peak MB |" >"$table"
  echo "|---|---|---|---|---|---|" >>"$table"
  HOLDPOINT_BENCH_ENTRIES=0 HOLDPOINT_BENCH_MEGABYTES=0 measure HistoryBenchTest
  HOLDPOINT_BENCH_ENTRIES="${2:-100000}" HOLDPOINT_BENCH_MEGABYTES="${3:-1000}" measure HistoryBenchTest
  ratio="$(awk -F'|' 'NR == 3 {new = $4} NR == 4 {printf "%.2f", $4 / new}' "$table")"
  printf '\nThe old installation takes %s times as long as the new one.\n' "$ratio" >>"$table"
fi
echo "load average $load at the start, $(nproc) processors"
echo
cat "$table"
