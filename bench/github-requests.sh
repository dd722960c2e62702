#!/usr/bin/env bash
# The requests that the operator and the attestor together send to GitHub with many open changes. Both roles run in one
# process as two Apps, against the fake GitHub and on its simulated clock, so the counts do not depend on the machine.
# usage: bench/github-requests.sh [CHANGES]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
table="$(mktemp)"
trap 'rm -f "$table"' EXIT
HOLDPOINT_BENCH_TABLE="$table" HOLDPOINT_BENCH_CHANGES="${1:-200}" "$here/holdpoint" test --only GitHubRequestsTest >&2
[ -s "$table" ] || { echo "nothing was measured; see the output above" >&2; exit 1; }
cat "$table"
