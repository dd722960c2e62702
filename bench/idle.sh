#!/usr/bin/env bash
# What many idle changes cost, and how fast the roles start. Needs the cluster that `./holdpoint demo --containers --estate=plain` leaves up: opens
# changes that are refused at once (their edit lies outside the stack), or ones that wait for people (each is planned, which
# takes seconds), watches the roles, and takes the changes back again. For waiting ones it also compares the time to the first
# review with that of a single change. The operator plans as many at a time as `holdpoint init` would choose for this machine,
# or CONCURRENT_PLANS.
# usage: bench/idle.sh [CHANGES] [refused|waiting] [CONCURRENT_PLANS]
set -euo pipefail
cache="${HOLDPOINT_CACHE:-$HOME/.cache/holdpoint}"
cluster="$cache/clusters/demo"
changes="${1:-500}"
kind="${2:-refused}"
case "$kind" in
  refused) phase=Refused folder=elsewhere ;;
  waiting) phase=AwaitingApproval folder=stacks/shop ;;
  *) echo "what kind of changes? refused or waiting, found: $kind" >&2; exit 2 ;;
esac
plans="${3:-$(($(nproc) / 2 > 40 ? 40 : $(nproc) > 1 ? $(nproc) / 2 : 1))}"
agents=holdpoint-agents
export KUBECONFIG="$cluster/kubeconfigs/client-holdpoint-admin"
[ -e "$KUBECONFIG" ] && [ "$(cat "$cluster/provider")" != processes ] || { echo "no cluster with containers is up; run ./holdpoint demo --containers --estate=plain first" >&2; exit 2; }
kubectl="$(ls -t "$cache"/tools/conda/kubernetes-client-*/bin/kubectl | head -1)"
work="$(mktemp -d)"
# Changes that wait end by their requester's word, the others can go at once.
take_back() {
  local name
  if [ "$kind" = waiting ] && [ -n "${token:-}" ]; then
    for name in $("$kubectl" get ichg -n "$agents" -l bench=idle -o name); do
      as_agent patch "$name" -n "$agents" --type=merge -p '{"spec":{"withdrawal":{"reason":"Measured."}}}' >/dev/null
    done
  fi
}
clean_up() {
  take_back
  "$kubectl" delete ichg -n "$agents" -l bench=idle --wait=false >/dev/null 2>&1
  set_plans "$plans_before"
  rm -rf "$work"
}
# Rule R4: what runs there is the installer's.
as_installer() { "$kubectl" --kubeconfig "$cluster/kubeconfigs/client-holdpoint-installer" "$@"; }
set_plans() { as_installer set env -n holdpoint-system deploy/operator -c operator "HOLDPOINT_CONCURRENT_PLANS=$1" >/dev/null; }
plans_before="$("$kubectl" get -n holdpoint-system deploy/operator \
  -o 'jsonpath={.spec.template.spec.containers[0].env[?(@.name=="HOLDPOINT_CONCURRENT_PLANS")].value}')"
as_agent() { "$kubectl" --kubeconfig /dev/null --server "$server" --certificate-authority "$cluster/pki/ca.crt" --token "$token" "$@"; }
trap 'clean_up || true' EXIT

process() { # ROLE: of this cluster, not of one beside it
  for candidate in $(pgrep -f "Holdpoint $1\$" | sort -rn); do
    if grep -q "$cluster" "/proc/$candidate/mountinfo"; then echo "$candidate"; return; fi
  done
}

watch() { # SECONDS WHAT
  local role before pid
  declare -A before
  for role in operator attestor; do before[$role]="$(awk '{print $14 + $15}' "/proc/$(process $role)/stat")"; done
  sleep "$1"
  for role in operator attestor; do
    pid="$(process $role)"
    echo "| $2 | $role | $(awk -v a="$(awk '{print $14 + $15}' "/proc/$pid/stat")" -v b="${before[$role]}" -v s="$1" \
      'BEGIN {printf "%.1f", (a - b) / s}') | $(awk '/VmRSS/ {print int($2 / 1024)}' "/proc/$pid/status") |"
  done
}

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, concurrentPlans $plans"
echo
set_plans "$plans"
"$kubectl" rollout status -n holdpoint-system deploy/operator --timeout=120s >/dev/null
for role in operator attestor; do
  as_installer rollout restart -n holdpoint-system "deploy/$role" >/dev/null
  "$kubectl" rollout status -n holdpoint-system "deploy/$role" --timeout=120s >/dev/null
  pod="$("$kubectl" get pod -n holdpoint-system -l "app.kubernetes.io/name=$role" --sort-by=.metadata.creationTimestamp -o name | tail -1)"
  log="$("$kubectl" logs -n holdpoint-system "$pod" --timestamps)"
  pid="$(process "$role")"
  # The kernel counts in hundredths of a second since it was started.
  began="$(awk -v t="$(awk '{print $22}' "/proc/$pid/stat")" '/btime/ {printf "%.2f", $2 + t / 100}' /proc/stat)"
  ready="$(date -d "$(grep ' ready$' <<<"$log" | tail -1 | cut -d' ' -f1)" +%s.%N)"
  echo "- $role: $(awk -v a="$ready" -v b="$began" 'BEGIN {printf "%.1f", a - b}') s from the start of its process to ready"
done
echo
echo "| changes | role | processor, % of one | resident MB |"
echo "|---|---|---|---|"
sleep 20
watch 30 "as the demo left them"

token="$(as_installer create token claude -n "$agents" --duration=6h)"
server="$("$kubectl" config view --minify -o 'jsonpath={.clusters[0].cluster.server}')"

# Opens the changes at once, and prints the seconds until the first and until the last has reached the phase. It watches, because
# polling would take the processors from the plans.
open_changes() { # PREFIX COUNT
  local i began first="" name now watcher
  local -A reached=()
  for ((i = 1; i <= $2; i++)); do
    cat <<EOF
---
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureChange
metadata: {name: $1-$i, namespace: $agents, labels: {bench: idle, batch: $1}}
spec:
  title: Idle
  reasoning: Lies there.
  stacks: [shop]
  requester: system:serviceaccount:$agents:claude
  intent: {effects: [{effect: Create, atMost: 1}]}
  source:
    files: [{path: $folder/idle_$i.tf, operation: Create, content: "resource \"terraform_data\" \"idle_$i\" {}"}]
EOF
  done >"$work/changes.yaml"
  exec 3< <(exec "$kubectl" get ichg -n "$agents" -l "batch=$1" --watch -o 'jsonpath={.metadata.name} {.status.phase}{"\n"}')
  watcher=$!
  sleep 1
  began="$(date +%s.%N)"
  as_agent create --validate=false -f "$work/changes.yaml" >/dev/null &
  while [ "${#reached[@]}" -lt "$2" ] && read -r -t 600 name now <&3; do
    if [ "$now" = "$phase" ]; then
      reached[$name]=1
      first="${first:-$(date +%s.%N)}"
    fi
  done
  kill "$watcher" 2>/dev/null || true
  [ "${#reached[@]}" = "$2" ] || { echo "only ${#reached[@]} of $2 changes became $phase; see kubectl get ichg -A" >&2; return 1; }
  awk -v a="$began" -v b="$first" -v c="$(date +%s.%N)" 'BEGIN {printf "%.1f %.1f\n", b - a, c - a}'
}

if [ "$kind" = waiting ]; then
  # The first round warms the roles up and is not counted. After each, the attestor's render ends and the warm pool refills.
  for round in 0 1 2 3 4 5; do
    times="$(open_changes "single-$round" 1)"
    [ "$round" = 0 ] || echo "${times% *}" >>"$work/single"
    sleep 15
    take_back
    sleep 15
  done
fi
times="$(open_changes idle "$changes")"
# Each refusal is recorded in the ledger, one push after the other; only then are they idle. Waits until both roles together
# take less than a quarter of a processor, ten minutes at most.
settled="$SECONDS"
busy=100
while [ "$busy" -ge 25 ] && [ $((SECONDS - settled)) -lt 600 ]; do
  busy="$(watch 10 x | awk -F'|' '{s += $4} END {print int(s)}')"
done
waited="$((SECONDS - settled))"
[ "$busy" -lt 25 ] && quiet="was quiet after $waited s" || quiet="was still busy ($busy %) after $waited s, so they were not idle"
echo "| $changes $kind ones: all $quiet | | | |"
watch 60 "and $changes $kind ones"
if [ "$kind" = waiting ]; then
  single="$(sort -n "$work/single" | sed -n 3p)"
  echo
  echo "| A single change, median of 5 | The first of $changes opened at once | Ratio | The last of them |"
  echo "|---|---|---|---|"
  echo "| $single s | ${times% *} s | $(awk -v a="${times% *}" -v b="$single" 'BEGIN {printf "%.2f", a / b}') | ${times#* } s |"
fi
