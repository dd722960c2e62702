# Sourced by path.sh: opens, approves and times Holdpoint's changes.
agents=holdpoint-agents
gitea_url="$(sed -n 's|^ROOT_URL = \(.*\)/$|\1|p' "$cluster/gitea/app.ini")"
tokens="$cluster/gitea/tokens"

# The agent's own token, which only the installer may hand out, and nothing of the administrator's.
export KUBECONFIG="$work/agent"
"$kubectl" config set-cluster c --certificate-authority "$cluster/pki/ca.crt" --embed-certs \
  --server "$("$kubectl" --kubeconfig "$admin" config view --minify -o 'jsonpath={.clusters[0].cluster.server}')" >/dev/null
"$kubectl" config set-credentials a --token "$("$kubectl" --kubeconfig "$installer" create token "$agent" -n "$agents" --duration 1h)" >/dev/null
"$kubectl" config set-context c --cluster c --user a >/dev/null
"$kubectl" config use-context c >/dev/null

api() { # USER METHOD PATH [JSON]
  curl -fsS --cacert "$cluster/pki/ca.crt" -X "$2" -H "Authorization: token $(cat "$tokens/$1")" \
    -H 'Content-Type: application/json' ${4:+-d "$4"} "$gitea_url/api/v1/repos/$repository/$3"
}

system() { "$kubectl" --kubeconfig "$installer" -n holdpoint-system "$@"; }

field() { "$kubectl" get -n "$agents" "ichg/$1" -o "jsonpath=$2"; } # NAME JSONPATH

await() { "$kubectl" wait -n "$agents" "ichg/$1" --for="jsonpath=$2" --timeout=600s >/dev/null; } # NAME CONDITION

remove_webhooks() {
  local hook
  for hook in $(api site-admin GET hooks | python3 -c 'import json, sys; print(*(it["id"] for it in json.load(sys.stdin)))'); do
    api site-admin DELETE "hooks/$hook"
  done
}

# Sets the size of the warm pool, which restarts the operator. Gitea then gets a webhook to each role's pod.
restart() { # STACKS
  local role address secret name
  secret="$(random)"
  name="$("$kubectl" --kubeconfig "$admin" get changerepositories -o 'jsonpath={.items[0].metadata.name}')"
  remove_webhooks
  for role in operator attestor; do
    "$kubectl" --kubeconfig "$admin" -n holdpoint-system patch secret "$role-git" -p "{\"stringData\": {\"webhook-secret\": \"$secret\"}}" >/dev/null
  done
  system set env deployment/operator "HOLDPOINT_STANDBY_STACKS=$1" >/dev/null
  system rollout restart deployment/operator deployment/attestor >/dev/null
  for role in operator attestor; do
    system rollout status "deployment/$role" --timeout=180s >/dev/null
    for address in $("$kubectl" --kubeconfig "$admin" -n holdpoint-system get pods -l "app.kubernetes.io/name=$role" \
      -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.status.podIP}} {{end}}{{end}}'); do
      api site-admin POST hooks "{\"type\": \"gitea\", \"active\": true, \"events\": [\"push\", \"pull_request\", \"pull_request_review\"],
        \"config\": {\"url\": \"http://$address:8090/webhooks/$role/$name\", \"content_type\": \"json\", \"secret\": \"$secret\"}}" >/dev/null
    done
  done
}

# Waits for the warm pool, and for the machine to settle.
ready() { # STACKS
  local kind
  [ "$1" = 0 ] || for kind in plan render; do
    until [ -n "$("$kubectl" --kubeconfig "$admin" get pods -n "holdpoint-runs-$kind" -l holdpoint.dev/standby --field-selector status.phase=Running -o name)" ]; do sleep 0.5; done
  done
  sleep "$settle"
}

ask() { # NAME COUNT
  cat <<EOF
apiVersion: holdpoint.dev/v1alpha1
kind: InfrastructureChange
metadata: {name: $1, namespace: $agents}
spec:
  title: Bench
  reasoning: Measures how long a change takes.
  stacks: [$stack]
  requester: system:serviceaccount:$agents:$agent
  intent: {effects: [{effect: Create, atMost: 2000}]}
  source:
    files:
      - path: $(realpath -m --relative-to=/ "/$root/$1.tf")
        operation: Create
        content: |
$(content "$1" "$2" | sed 's/^/          /')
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

# Appends the durations of a change's steps to $work/steps, as lines of step and milliseconds.
steps() { # NAME
  { "$here/holdpoint" status "$1" -o json || true; } |
    python3 -c 'import json, sys; [print(step, round(took * 1000)) for step, took in json.load(sys.stdin)["stepSeconds"].items()]' >>"$work/steps"
}

# Prints the milliseconds until the comment has the plan, until the plan's Job is created, and until the plan is stored.
holdpoint_plan() { # NAME COUNT
  local start end shown
  ask "$1" "$2" >"$work/$1.yaml"
  follow "$cluster/guests/logs/gitea.log" '(POST|PATCH) [^ ]*/comments[^ ]*'
  start="$(now)"
  "$kubectl" create -f "$work/$1.yaml" >/dev/null
  await "$1" '{.status.pullRequest.reviewersRound}=1'
  unfollow
  # The comment is written several times. The status says which write brought the plan, and Gitea's log when it ended.
  shown="$(date -d "$(field "$1" '{.status.timings[?(@.step=="comment")].at}')" +%s%3N)"
  end="$(awk -v shown="$shown" '$1 <= shown + 20 {end = $1} END {print end}' "$work/requests")"
  api site-admin GET "issues/comments/$(field "$1" '{.status.pullRequest.comment}')" | grep -F "$(planned "$1")" >/dev/null ||
    { echo "Holdpoint posted no plan for $1" >&2; exit 1; }
  echo "$((end - start)) $(since "$start" '/namespaces/holdpoint-runs-plan/jobs[^"]*","verb":"create"')" \
    "$(since "$start" '/infrastructureplans[^"]*","verb":"create"')"
}

withdraw() { # NAME
  "$kubectl" patch -n "$agents" "ichg/$1" --type=merge -p '{"spec":{"withdrawal":{"reason":"The measurement is over."}}}' >/dev/null
  sleep "$settle" # The attestor's render run ends.
}

# Prints the milliseconds from a click on Approve until Gitea has merged the pull request.
holdpoint_apply() { # NAME
  local start number head
  number="$(field "$1" '{.status.pullRequest.number}')"
  head="$(api site-admin GET "pulls/$number" | python3 -c 'import json, sys; print(json.load(sys.stdin)["head"]["sha"])')"
  follow "$cluster/guests/logs/gitea.log" "POST [^ ]*/pulls/$number/merge for [^ ]*, 200"
  start="$(now)"
  api "$approver" POST "pulls/$number/reviews" "{\"event\": \"APPROVED\", \"commit_id\": \"$head\"}" >/dev/null
  await "$1" '{.status.pullRequest.state}=Merged'
  unfollow
  [ -s "$work/requests" ] || { echo "Gitea did not merge the pull request of $1" >&2; exit 1; }
  echo $(($(head -n 1 "$work/requests" | cut -d' ' -f1) - start))
}
