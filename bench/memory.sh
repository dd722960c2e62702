#!/usr/bin/env bash
# Memory of all roles together: the six JVMs in holdpoint-system, with one replica each. Needs the cluster that `./holdpoint demo --containers`
# leaves up, and root. Run it some minutes after the demo, when the roles are idle.
# usage: bench/memory.sh [CLUSTER]
set -euo pipefail
here="$(cd "$(dirname "$0")/.." && pwd)"
source "$here/bench/jdk.sh"
cluster="${HOLDPOINT_CACHE:-$HOME/.cache/holdpoint}/clusters/${1:-demo}"

pids=()
for candidate in $(pgrep -f 'Holdpoint (operator|attestor|provider-cache|canary|retention)$' || true); do
  if grep -qF "$cluster/" "/proc/$candidate/mountinfo"; then pids+=("$candidate"); fi
done
[ "${#pids[@]}" = 6 ] || { echo "expected 6 JVMs in $cluster, found ${#pids[@]}; run ./holdpoint demo --containers first" >&2; exit 2; }

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors"
echo
"$java" -XX:TieredStopAtLevel=1 "$here/bench/java/MemoryBench.java" "${pids[@]}"
