#!/usr/bin/env bash
# From `kubectl create` to the review in Git, beside the bare engine and beside Atlantis on the same tree, in turn; and where the
# time goes. Atlantis needs a `gitea` on the PATH (conda-forge has one), curl and python3; without Gitea its column stays empty.
# Needs the cluster that `./holdpoint demo --estate=plain` leaves up. Only opens changes, and withdraws them again.
# usage: bench/path.sh [ROUNDS] [RESOURCES…]
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
cache="${HOLDPOINT_CACHE:-$HOME/.cache/holdpoint}"
cluster="$cache/clusters/demo"
rounds="${1:-5}"
shift || true
counts=("${@:-10}")
[ $# -gt 0 ] || counts=(10 1000)
admin="$cluster/kubeconfigs/client-holdpoint-admin"
installer="$cluster/kubeconfigs/client-holdpoint-installer"
agents=holdpoint-agents
[ -e "$admin" ] || { echo "no cluster is up; run ./holdpoint demo --estate=plain first" >&2; exit 2; }
newest() { ls -t "$cache"/tools/$1 2>/dev/null | head -1; }
kubectl="$(newest 'kubernetes-*/kubectl')"
tofu="$(newest 'opentofu-*/tofu')"
work="$(mktemp -d)"
gitea="$(command -v gitea || true)"
. "$here/bench/atlantis.sh"
trap 'atlantis_down; rm -rf "$work"' EXIT
export KUBECONFIG="$work/agent"
# A provider and its fake cloud would be measured along, and the bare engine has neither.
if [ -n "$("$kubectl" --kubeconfig "$admin" get infrastructurestack shop -o 'jsonpath={.spec.providers}')" ]; then
  echo "the cluster that is up has the estate of AWS; run ./holdpoint demo --estate=plain first" >&2
  exit 2
fi

# The agent's own token, which only the installer may hand out, and nothing of the administrator's.
token="$("$kubectl" --kubeconfig "$installer" create token claude -n "$agents" --duration 1h)"
server="$("$kubectl" --kubeconfig "$admin" config view --minify -o 'jsonpath={.clusters[0].cluster.server}')"
"$kubectl" config set-cluster c --server "$server" --certificate-authority "$cluster/pki/ca.crt" --embed-certs >/dev/null
"$kubectl" config set-credentials a --token "$token" >/dev/null
"$kubectl" config set-context c --cluster c --user a >/dev/null
"$kubectl" config use-context c >/dev/null

now() { date +%s%3N; }
content() { printf 'resource "terraform_data" "bench" {\n  count = %s\n  input = count.index\n}\n' "$1"; }
median() { sort -n | awk '{a[NR]=$1} END {print a[int((NR + 1) / 2)]}'; }
spread() { sort -n | awk '{a[NR]=$1} END {print NR ? a[int((NR + 1) / 2)] " (" a[1] " to " a[NR] ")" : "no Gitea"}'; }

ask() { # NAME COUNT
  cat <<EOF
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureChange
metadata: {name: $1, namespace: $agents}
spec:
  title: Bench
  reasoning: Measures how long a review takes.
  stacks: [shop]
  requester: system:serviceaccount:$agents:claude
  intent: {effects: [{effect: Create, atMost: 2000}]}
  source:
    files:
      - path: stacks/shop/bench.tf
        operation: Create
        content: |
$(content "$2" | sed 's/^/          /')
EOF
}

# Milliseconds from $1 to the first audited request after it that matches the rest.
since() {
  local from="$1" line at
  shift
  while IFS= read -r line; do
    at="$(date -d "$(sed 's/.*"stageTimestamp":"\([^"]*\)".*/\1/' <<<"$line")" +%s%3N)"
    if [ "$at" -ge "$from" ]; then echo $((at - from)); return; fi
  done < <(tail -n 4000 "$cluster/logs/audit.log" | grep -F '"stage":"ResponseComplete"' | grep -E "$*")
  echo '?'
}

path() { # NAME COUNT -> one line of milliseconds
  local start end
  ask "$1" "$2" >"$work/$1.yaml"
  start="$(now)"
  "$kubectl" create -f "$work/$1.yaml" >/dev/null
  "$kubectl" wait -n "$agents" "ichg/$1" --for=jsonpath='{.status.phase}'=AwaitingApproval --timeout=180s >/dev/null
  end="$(now)"
  # The preview is the last that was pushed to the branch.
  echo "$((end - start)) $(since "$start" '/namespaces/holdpoint-runs-plan/jobs[^"]*","verb":"create"')" \
    "$(since "$start" '/infrastructureplans[^"]*","verb":"create"')" \
    "$(($(date -r "$cluster/git/infra.git/refs/heads/holdpoint/$agents/$1" +%s%3N) - start))"
  "$kubectl" patch -n "$agents" "ichg/$1" --type=merge -p '{"spec":{"withdrawal":{"reason":"The measurement is over."}}}' >/dev/null
  sleep 5 # what the attestor started for it ends
}

# Has runs stand by for this many stacks, and waits for those that the last change left.
standby() { # STACKS
  "$kubectl" --kubeconfig "$installer" set env -n holdpoint-system deployment/operator "HOLDPOINT_STANDBY_STACKS=$1" >/dev/null
  "$kubectl" --kubeconfig "$installer" rollout status -n holdpoint-system deployment/operator --timeout=60s >/dev/null
  path "bench-first-$(now)" 10 >/dev/null
}

ready() { # STACKS
  [ "$1" = 0 ] || for kind in plan render; do
    until [ -n "$("$kubectl" --kubeconfig "$admin" get pods -n "holdpoint-runs-$kind" -l holdpoint.dev/standby --field-selector status.phase=Running -o name)" ]; do sleep 0.5; done
  done
  sleep 3
}

bare() { # COUNT
  local folder="$work/bare-$RANDOM" start
  mkdir "$folder"
  cp "$here"/e2e/src/main/resources/demo/estate/stacks/shop/*.tf "$folder"
  content "$1" >"$folder/bench.tf"
  start="$(now)"
  (cd "$folder" && unset TF_CLI_CONFIG_FILE && "$tofu" init -backend=false && "$tofu" plan -out plan.tfplan && "$tofu" show -json plan.tfplan) >/dev/null
  echo $(($(now) - start))
}

if [ -n "$gitea" ]; then
  atlantis_up
  atlantis_path 10 >/dev/null # as ours, it has worked before
fi

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $rounds rounds, medians (and least to most) in ms since the client was started"
echo
echo "| resources | bare init + plan + show | Atlantis: comment | runs | plan Job made | plan stored | preview in Git | kubectl sees AwaitingApproval |"
echo "|---|---|---|---|---|---|---|---|"
column() { awk -v n="$1" '{print $n}' "$work/path" | "${2:-median}"; }
for stacks in 0 2; do
  standby "$stacks"
  for count in "${counts[@]}"; do
    : >"$work/bare"
    : >"$work/path"
    : >"$work/atlantis"
    for ((i = 1; i <= rounds; i++)); do
      ready "$stacks"
      bare "$count" >>"$work/bare"
      if [ -n "$gitea" ]; then
        atlantis_path "$count" >>"$work/atlantis"
        sleep 2
      fi
      path "bench-$count-$(now)" "$count" >>"$work/path"
    done
    runs=$([ "$stacks" = 0 ] && echo "start when asked" || echo "stood by")
    made=$([ "$stacks" = 0 ] && column 2 || echo "before")
    echo "| $count | $(median <"$work/bare") | $(spread <"$work/atlantis") | $runs | $made | $(column 3) |" \
      "$(column 4 spread) | $(column 1) |"
  done
done

echo
echo "| role | resident MB, idle | processor, idle, % of one |"
echo "|---|---|---|"
sleep 10
for role in operator attestor; do
  for process in $(pgrep -f "Holdpoint $role\$"); do
    # Other clusters may run beside this one.
    grep -q "$cluster" "/proc/$process/mountinfo" || continue
    before="$(awk '{print $14 + $15}' "/proc/$process/stat")"
    sleep 10
    after="$(awk '{print $14 + $15}' "/proc/$process/stat")"
    echo "| $role | $(awk '/VmRSS/ {print int($2 / 1024)}' "/proc/$process/status") | $(awk -v a="$after" -v b="$before" 'BEGIN {print (a - b) / 10}') |"
  done
done
