#!/usr/bin/env bash
# From creating a change to its review, with the downloaded AWS provider, beside the bare engine's init + plan + show.
# Starts a cluster of its own. Needs a conda client and about 10 GB of disk. Run it on an otherwise idle machine.
# usage: bench/aws-provider.sh [ROUNDS]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
table="$(mktemp)"
trap 'rm -f "$table"' EXIT
load="$(cut -d' ' -f1-3 /proc/loadavg)"
HOLDPOINT_BENCH_TABLE="$table" HOLDPOINT_BENCH_ROUNDS="${1:-3}" "$here/holdpoint" test --only AwsProviderBenchTest >&2
[ -s "$table" ] || { echo "nothing was measured; see the output above" >&2; exit 1; }
echo "load average $load at the start, $(nproc) processors, ${1:-3} rounds"
echo
cat "$table"
