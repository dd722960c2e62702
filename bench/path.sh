#!/usr/bin/env bash
# From `kubectl create` to the plan's comment on the pull request, beside Atlantis and the bare engine, in turn and on the same root
# module: live/staging of examples/shop. Needs the cluster that `./holdpoint demo` leaves up, curl and python3. Only opens changes,
# and withdraws them again.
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
[ -e "$admin" ] || { echo "no cluster is up; run ./holdpoint demo first" >&2; exit 2; }
[ "$(cat "$cluster/estate")" = example ] || { echo "the cluster has no Gitea; run ./holdpoint demo --estate=example first" >&2; exit 2; }
newest() { ls -dt "$cache"/tools/conda/$1 | head -1; }
kubectl="$(newest 'kubernetes-client-*/bin/kubectl')"
tofu="$(newest 'opentofu-*/bin/tofu')"
gitea="$(newest 'gitea-*/bin/gitea')"
work="$(mktemp -d)"
. "$here/bench/atlantis.sh"
trap 'atlantis_down; rm -rf "$work"' EXIT
export KUBECONFIG="$work/agent"

# Atlantis and the bare engine get the provider from a folder, the variables from the environment, and a local backend.
mkdir -p "$work/mirror/registry.opentofu.org"
cp -RL "$(newest 'terraform-provider-random-*/plugins/registry.terraform.io/hashicorp')" "$work/mirror/registry.opentofu.org/"
printf 'provider_installation {
  filesystem_mirror { path = "%s" }
}
' "$work/mirror" >"$work/tofurc"
export TF_CLI_CONFIG_FILE="$work/tofurc" TF_VAR_db_password=not-a-secret TF_CLI_ARGS_plan=-var-file=staging.tfvars
example() { # FOLDER
  cp -R "$here/examples/shop/." "$1"
  printf 'terraform {
  backend "local" {}
}
' >"$1/live/staging/backend_override.tf"
  (cd "$1/live/staging" && "$tofu" init >/dev/null && rm -r .terraform) # adds the provider's hash to the lock file
}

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
spread() { sort -n | awk '{a[NR]=$1} END {print a[int((NR + 1) / 2)] " (" a[1] " to " a[NR] ")"}'; }

ask() { # NAME COUNT
  cat <<EOF
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureChange
metadata: {name: $1, namespace: $agents}
spec:
  title: Bench
  reasoning: Measures how long a review takes.
  stacks: [staging]
  requester: system:serviceaccount:$agents:claude
  intent: {effects: [{effect: Create, atMost: 2000}]}
  source:
    files:
      - path: live/staging/bench.tf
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
  local start end follower line comment
  ask "$1" "$2" >"$work/$1.yaml"
  : >"$work/comments"
  # As for Atlantis, Gitea's log tells when it has stored a comment.
  tail -n 0 -f "$cluster/guests/logs/gitea.log" > >(grep --line-buffered -oE 'completed (POST|PATCH) [^ ]*/comments[^ ]*' |
    while IFS= read -r line; do echo "$(now) $line"; done >>"$work/comments") &
  follower=$!
  start="$(now)"
  "$kubectl" create -f "$work/$1.yaml" >/dev/null
  "$kubectl" wait -n "$agents" "ichg/$1" --for=jsonpath='{.status.pullRequest.reviewersRound}'=1 --timeout=180s >/dev/null
  kill "$follower"
  # The comment is created while the change is planned, and its first update brings the plan.
  end="$({ grep -m 1 PATCH "$work/comments" || head -n 1 "$work/comments"; } | cut -d' ' -f1)"
  comment="$("$kubectl" get -n "$agents" "ichg/$1" -o 'jsonpath={.status.pullRequest.url} {.status.pullRequest.comment}')"
  curl -fsS --cacert "$cluster/pki/ca.crt" "${comment%%/shop/*}/api/v1/repos/shop/infra/issues/comments/${comment#* }" |
    grep -F 'terraform_data.bench' >/dev/null || { echo "Holdpoint posted no plan for $1" >&2; exit 1; }
  echo "$((end - start)) $(since "$start" '/namespaces/holdpoint-runs-plan/jobs[^"]*","verb":"create"')" \
    "$(since "$start" '/infrastructureplans[^"]*","verb":"create"')"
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
  example "$folder"
  content "$1" >"$folder/live/staging/bench.tf"
  start="$(now)"
  (cd "$folder/live/staging" && "$tofu" init && "$tofu" plan -out plan.tfplan && "$tofu" show -json plan.tfplan) >/dev/null
  echo $(($(now) - start))
}

atlantis_up
atlantis_path 10 >/dev/null # as ours, it has worked before

echo "load average $(cut -d' ' -f1-3 /proc/loadavg), $(nproc) processors, $rounds rounds, medians (and least to most) in ms since the client was started"
echo
echo "| resources | bare init + plan + show | Atlantis: comment | pods | plan Job made | plan stored | Holdpoint: comment |"
echo "|---|---|---|---|---|---|---|"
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
      atlantis_path "$count" >>"$work/atlantis"
      sleep 2
      path "bench-$count-$(now)" "$count" >>"$work/path"
    done
    runs=$([ "$stacks" = 0 ] && echo "on demand" || echo "warm pool")
    made=$([ "$stacks" = 0 ] && column 2 || echo "before")
    echo "| $count | $(median <"$work/bare") | $(spread <"$work/atlantis") | $runs | $made | $(column 3) |" \
      "$(column 1 spread) |"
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
