#!/usr/bin/env bash
# `check` beside conftest with Rego for the same losses (bench/rego): whole cold processes, in turn. Then reading and verdict in a
# warm JVM beside a bare pass over the JSON's tokens.
# usage: bench/check.sh [ROUNDS]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
rounds="${1:-7}"
cache="${HOLDPOINT_CACHE:-$HOME/.cache/holdpoint}"
conftest="$cache/tools/conftest-0.71.1/conftest"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

[ -x /usr/bin/time ] || { echo "GNU time is needed for peak memory (Debian: apt-get install time)" >&2; exit 6; }
. "$here/bench/tool.sh"
go_tool conftest github.com/open-policy-agent/conftest "$conftest"

"$here/holdpoint" version >/dev/null # builds and rehearses, uncounted
jar="$(echo "$here"/operator/app/target/holdpoint-app-*-all.jar)"
. "$here/bench/jdk.sh"
sizes=(90 1000 10000)
for size in "${sizes[@]}"; do
  "$java" "$here/bench/java/PlanMaker.java" "$size" >"$work/$size.json"
done

# Wall and CPU seconds and peak kilobytes of one run, appended to a file. Both tools find something, so neither may end with 0.
once() {
  local name="$1" status=0
  shift
  /usr/bin/time -q -a -o "$work/$name" -f '%e %U %S %M' "$@" >"$work/said" 2>&1 || status=$?
  [ "$status" -ne 0 ] && grep -q stateful-destroy "$work/said" || { cat "$work/said" >&2; exit 1; }
}

row() {
  sort -n "$work/$2-$1" | awk -v n="$1" -v s="$(wc -c <"$work/$2.json")" '
    { w[NR] = $1 * 1000; c += ($2 + $3) * 1000; if ($4 > m) m = $4 }
    END { printf "| %d | %s | %d | %d | %d | %d | %d |\n", s, n, w[1], w[int((NR + 1) / 2)], w[NR], c / NR, m / 1024 }'
}

for ((i = 0; i < rounds; i++)); do
  for size in "${sizes[@]}"; do
    once "$size-check" "$here/holdpoint" check "$work/$size.json"
    once "$size-conftest" "$conftest" test --policy "$here/bench/rego" "$work/$size.json"
  done
done
echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $rounds rounds, in turn"
echo
echo "| plan, bytes | command | min ms | median ms | max ms | mean CPU ms | peak MB |"
echo "|---|---|---|---|---|---|---|"
for size in "${sizes[@]}"; do row check "$size"; row conftest "$size"; done
echo
# No more heap than the mark allows: a reader that needs more ends here.
"$java" -XX:+UseSerialGC -Xmx64m -cp "$jar" "$here/bench/java/CheckBench.java" "$rounds" "$work"/{90,1000,10000}.json
